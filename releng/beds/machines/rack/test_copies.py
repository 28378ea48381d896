"""Every sector of a copy must be compared, or the comparison refused. MachinesTest runs these."""
import unittest

from copies import map_range
from host import Failure

GROWN = "0 100 linear 8:17 2048\n100 50 linear 8:33 4096\n"


class CopiesTest(unittest.TestCase):
    def test_range_across_segments(self) -> None:
        self.assertEqual([("8:17", 2058, 90), ("8:33", 4096, 30)], map_range(GROWN, 10, 120))

    def test_range_within_a_segment(self) -> None:
        self.assertEqual([("8:33", 4106, 5)], map_range(GROWN, 110, 5))

    def test_what_cannot_be_followed_is_refused(self) -> None:
        for table in ("", GROWN, GROWN + "150 50 thin 253:2 1"):
            with self.assertRaises(Failure):
                map_range(table, 0, 200)
