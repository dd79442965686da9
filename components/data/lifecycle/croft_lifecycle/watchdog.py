"""Tells a process that has stalled from a slow one.

This module imports no other of the package, because shell scripts on any host run it too: `python3 -c TEXT PID SECONDS STEP`.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path

EXIT_CODE = 75

# Their keepalive messages continue while the other end hangs.
TRANSPORTS = ("ssh", "kubectl")

# A walk over unchanged files reads nothing, so CPU time counts too. A process that only polls stays far below this share.
BUSY_SHARE = 0.001


class Stalled(Exception):
    """A step has made no progress, and its processes were killed."""


def read_stat(pid: int) -> tuple[str, list[str]]:
    """The command's name, and the fields after it. See proc_pid_stat(5)."""
    head, _, tail = Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(")")
    return head.partition("(")[2], tail.split()


def is_running(pid: int) -> bool:
    try:
        return read_stat(pid)[1][0] != "Z"
    except (OSError, IndexError):
        return False


def process_tree(root: int) -> list[int]:
    children: dict[int, list[int]] = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError, IndexError):
            children.setdefault(int(read_stat(int(name))[1][1]), []).append(int(name))
    tree = [root]
    for pid in tree:
        tree += children.get(pid, [])
    return tree


def kill_tree(root: int) -> None:
    """Does not wait: a process that is blocked in a hung mount ends only when that answers."""
    for pid in process_tree(root):
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


def activity(root: int) -> tuple[int, float]:
    """The bytes that a process and its descendants have read and written, and their CPU seconds."""
    transferred = ticks = 0
    for pid in process_tree(root):
        with suppress(OSError):
            name, fields = read_stat(pid)
            if name not in TRANSPORTS:
                ticks += sum(map(int, fields[11:15]))
                counters = Path(f"/proc/{pid}/io").read_text().split()
                transferred += int(counters[1]) + int(counters[3])
    return transferred, ticks / os.sysconf("SC_CLK_TCK")


def open_volume_file(root: int) -> str | None:
    """The deepest path in a volume that these processes have open. Reading such a link does not touch its filesystem."""
    paths = []
    for pid in process_tree(root):
        with suppress(OSError):
            paths += [os.readlink(link) for link in Path(f"/proc/{pid}/fd").iterdir()]
    # A Borg repository has a folder `data` too, with numbered segments.
    inside = [path for path in paths if path.partition("/data/")[2].strip("0123456789/") or "/incoming/" in path]
    return max(inside, key=len, default=None)


class Watchdog:
    def __init__(self, pid: int, seconds: float, step: str) -> None:
        self.pid, self.seconds, self.step = pid, seconds, step
        self.last = (0, 0.0)
        self.sampled = self.progressed = time.monotonic()

    def check(self) -> None:
        """Kills the processes and raises Stalled if they have made no progress for the whole timeout."""
        now = time.monotonic()
        if now - self.sampled < min(5, self.seconds / 4):
            return
        self.sampled = now
        transferred, cpu = activity(self.pid)
        if transferred != self.last[0] or abs(cpu - self.last[1]) > max(0.05, self.seconds * BUSY_SHARE):
            self.last, self.progressed = (transferred, cpu), now
        elif now - self.progressed >= self.seconds:
            path = open_volume_file(self.pid)
            kill_tree(self.pid)
            raise Stalled(
                f"{self.step} has made no progress for {self.seconds:g} s{f' at {path}' if path else ''}; "
                f"check the disks and mounts of {os.uname().nodename}, and run it again"
            )


if __name__ == "__main__":
    watchdog = Watchdog(int(sys.argv[1]), float(sys.argv[2]), sys.argv[3])
    try:
        while is_running(watchdog.pid):
            watchdog.check()
            time.sleep(0.05)
    except Stalled as stalled:
        print(f"\n{stalled}", file=sys.stderr)
        sys.exit(EXIT_CODE)
