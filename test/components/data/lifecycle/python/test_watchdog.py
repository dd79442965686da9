"""With real processes."""

import sys
import unittest
from unittest import mock

from croft_lifecycle.errors import LeaseLost
from croft_lifecycle.process import Runner
from croft_lifecycle.watchdog import Stalled, is_running, kill_tree

RUNNER = Runner(2, lambda: None)


def for_five_seconds(statement: str) -> list[str]:
    return [sys.executable, "-uc", f"import time\nend = time.time() + 5\nwhile time.time() < end: {statement}"]


class WatchdogTest(unittest.TestCase):
    def test_a_slow_process_is_not_cut_off_if_it_transfers_or_computes(self) -> None:
        for statement in ("time.sleep(0.5); print()", "pass"):
            self.assertEqual(
                RUNNER.run("the copy", ["sh", "-c", '"$@"; exit', "sh", *for_five_seconds(statement)]).code, 0
            )

    def test_polling_is_no_progress(self) -> None:
        self.assertRaisesRegex(
            Stalled,
            "the copy has made no progress for 2 s",
            RUNNER.run,
            "the copy",
            for_five_seconds("time.sleep(0.1)"),
        )

    # Broken by: waiting for its exit, or for the end of its output.
    def test_a_process_that_cannot_be_killed_is_left_behind(self) -> None:
        with mock.patch("os.kill") as kill:
            self.assertRaises(Stalled, RUNNER.run, "the copy", ["sleep", "60"])
        pid = kill.call_args.args[0]
        self.addCleanup(kill_tree, pid)
        self.assertTrue(is_running(pid))

    def test_a_lost_lease_ends_the_step(self) -> None:
        self.assertRaises(LeaseLost, Runner(600, mock.Mock(side_effect=LeaseLost)).run, "the copy", ["sleep", "60"])
