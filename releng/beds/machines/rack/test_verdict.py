"""The checker must be able to fail, and must not pass what it has not seen. MachinesTest runs these."""
import unittest
from dataclasses import replace

from verdict import Evidence, Writes, faults


def writes(*lines):
    return Writes(list(enumerate(lines)))


SOUND = Evidence(writes("ack a-1", "ack a-2", "lock kept"), transparent=True, stored=[["a-1", "a-2", "a-3"]],
                 differing_replicas=[], log="drbd files: Connection closed")


class VerdictTest(unittest.TestCase):
    def assert_faults(self, expected, **changes):
        self.assertEqual(expected, faults(replace(SOUND, **changes)))

    def test_a_stored_record_need_not_have_been_acknowledged(self):
        self.assert_faults([])

    def test_lost_write(self):
        self.assert_faults(["1 acknowledged writes are lost, from a-2 to a-2"], stored=[["a-1"]])

    def test_write_that_only_one_node_finds(self):
        self.assert_faults(["1 acknowledged writes are lost, from a-1 to a-1"], stored=[["a-1", "a-2"], ["a-2"]])

    def test_empty_storage_has_lost_everything(self):
        self.assert_faults(["2 acknowledged writes are lost, from a-1 to a-2"], stored=[[]])

    def test_uncommitted_row(self):
        self.assert_faults(["rows that were never committed are stored: a-3"],
                           writes=writes("uncommitted a-3", "ack a-1"), transparent=False)

    def test_diverged_copies(self):
        self.assert_faults(["the copies of drbd0 have diverged"], differing_replicas=["drbd0"])

    def test_crashed_node_fails_the_run_but_is_rightly_fenced(self) -> None:
        found = faults(replace(SOUND, fenced=["a", "b"], panics={"a": "double fault"}))
        self.assertIn("the kernel of a has crashed (double fault)", found[0])
        self.assertEqual(["a healthy node was fenced: b"], found[1:])

    def test_split_brain(self):
        self.assert_faults(["DRBD has detected a split brain"],
                           log="block drbd0: Split-Brain detected but unresolved, dropping connection!")

    def test_only_the_broken_node_may_be_fenced(self):
        self.assert_faults([], fenced=["n1"], may_be_fenced=["n1"])
        self.assert_faults(["a healthy node was fenced: n2"], fenced=["n1", "n2"], may_be_fenced=["n1"])

    def test_guest_may_restart_only_after_a_failure(self):
        self.assert_faults(["a guest was restarted although no node had failed: vm1"], restarted_guests=["vm1"])
        self.assert_faults([], restarted_guests=["vm1"], may_be_fenced=["n1"])
        self.assert_faults([], restarted_guests=["vm1"], has_lost_power=True)

    def test_lost_lock(self):
        self.assert_faults(["the client has lost its lock"], writes=writes("ack a-1", "error a-2 EIO", "lock lost"))

    def test_failed_write_counts_only_where_failover_is_transparent(self):
        failed = writes("ack a-1", "error a-2 ENOSPC", "lock kept")
        self.assert_faults(["1 writes have failed, first a-2 ENOSPC"], writes=failed)
        self.assert_faults([], writes=failed, transparent=False)

    def test_nothing_passes_unchecked(self):
        self.assertEqual(["not checked: " + what for what in
                          ("any write", "the stored data", "the copies", "the logs", "the client's lock")],
                         faults(Evidence(Writes(), transparent=True)))


if __name__ == "__main__":
    unittest.main()
