import struct
import unittest

from guest_writes import acknowledged, map_sector, records


def history(*counters):
    return records("vm", struct.pack(f"<{len(counters)}I", *counters).ljust(512, b"\0"))


class GuestWritesTest(unittest.TestCase):
    def test_last_write_of_a_boot_may_be_missing(self):
        self.assertLessEqual(set(acknowledged(history(1, 5, 0))), set(history(2, 9, 0, 4)))

    def test_boot_from_a_stale_copy_shows_even_after_it_has_counted_further(self):
        lost = set(acknowledged(history(1, 5, 0))) - set(history(2, 9, 0, 2))
        self.assertEqual({"vm/boot1-3", "vm/boot1-4"}, lost)

    def test_sector_of_an_image_is_found_on_its_device(self):
        table = """ ext:     logical_offset:        physical_offset: length:   expected: flags:
   0:        0..     391:     270336..    270727:    392:
   1:      512..     767:     280000..    280255:    256:     270848: last,eof
"""
        self.assertEqual(280128, map_sector(table, 640))
