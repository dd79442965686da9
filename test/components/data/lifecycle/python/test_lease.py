from unittest import mock

from croft_lifecycle.errors import ApiError, LeaseLost
from croft_lifecycle.lease import Lease, this_machine
from support import ClusterTest


class LeaseTest(ClusterTest):
    def expire(self) -> None:
        self.kubectl.objects["lease/croft.release.wiki"]["spec"]["renewTime"] = "2020-01-01T00:00:00.000000Z"

    def test_a_second_operation_waits_and_says_for_whom(self) -> None:
        lines: list[str] = []
        self.on_sleep.side_effect = lambda: self.now > 10 and self.lease.free()
        Lease(self.kubectl, "wiki").acquire("restore", lines.append)
        self.assertEqual(
            lines, [f"Waiting for another operation on wiki: backup, started on {this_machine().split()[0]}."]
        )
        self.assertEqual(self.now, 12)

    def test_of_two_that_find_it_free_or_expired_only_one_gets_it(self) -> None:
        for make_available in (self.expire, self.kubectl.objects.clear):
            make_available()
            winner, loser = Lease(self.kubectl, "wiki"), Lease(self.kubectl, "wiki")
            seen = loser.listed()
            self.assertIsNone(winner.try_acquire("move"))
            with mock.patch.object(loser, "listed", side_effect=[seen, winner.listed()]):
                self.assertEqual([loser.try_acquire("restore")], winner.listed())

    def test_an_expired_one_is_renewed_unless_another_operation_has_come_between(self) -> None:
        self.expire()
        self.lease.renew()
        self.assertTrue(self.lease.is_held())
        self.expire()
        other = Lease(self.kubectl, "wiki")
        other.try_acquire("restore")
        self.lease.free()
        self.assertTrue(other.is_held())
        other.free()
        self.assertRaises(LeaseLost, self.lease.renew)

    def test_a_dead_process_counts_only_on_its_own_machine(self) -> None:
        for machine, is_held in ((this_machine(), False), ("laptop", True)):
            self.lease.try_acquire("backup", f"{machine} {2**22 + 1}")
            self.assertEqual(self.lease.is_held(), is_held)

    def test_a_renewal_outlasts_a_short_outage_and_reports_a_long_one(self) -> None:
        self.kubectl.is_down = True
        self.assertRaisesRegex(ApiError, "the Lease of wiki cannot be renewed: connection refused", self.lease.renew)
        self.on_sleep.side_effect = lambda: setattr(self.kubectl, "is_down", False)
        self.lease.renew()
