"""Child processes for everything that touches a volume or a repository. The package's own process must never block on a mount."""

from __future__ import annotations

import os
import selectors
import subprocess
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from .errors import Failure
from .watchdog import Watchdog, kill_tree


@dataclass(frozen=True)
class Result:
    code: int
    lines: list[str]
    stderr: str


@dataclass(frozen=True)
class Runner:
    stall_seconds: float
    # Called while a process runs. An exception kills the process.
    heartbeat: Callable[[], None]

    def run(
        self,
        step: str,
        command: Sequence[str],
        env: Mapping[str, str] | None = None,
        on_line: Callable[[str], None] | None = None,
        on_error: Callable[[str], None] | None = None,
    ) -> Result:
        """`on_line` takes an output that is too long to keep. Raises Stalled."""
        lines: list[str] = []
        errors: deque[str] = deque(maxlen=40)
        pipe = subprocess.PIPE
        child = subprocess.Popen(
            command, env={**os.environ, **(env or {})}, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe
        )
        assert child.stdout and child.stderr
        watchdog = Watchdog(child.pid, self.stall_seconds, step)
        with child.stdout, child.stderr, selectors.DefaultSelector() as selector:
            selector.register(child.stdout, selectors.EVENT_READ, LineReader(on_line or lines.append))
            selector.register(child.stderr, selectors.EVENT_READ, LineReader(on_error or errors.append))
            try:
                while selector.get_map() or child.poll() is None:
                    for key, _ in selector.select(0.2 if selector.get_map() else 0.005):
                        if not key.data.read(key.fd):
                            selector.unregister(key.fileobj)
                    watchdog.check()
                    self.heartbeat()
            finally:
                if child.poll() is None:
                    kill_tree(child.pid)
        return Result(child.returncode, lines, "\n".join(errors))

    def output(self, step: str, *command: str) -> str:
        result = self.run(step, command)
        if result.code != 0:
            raise Failure(f"{step} has failed: {result.stderr}")
        return "\n".join(result.lines)

    def script(self, step: str, text: str, *arguments: str) -> str:
        return self.output(step, "sh", "-ec", text, "croft", *arguments)


class LineReader:
    def __init__(self, take: Callable[[str], None]) -> None:
        self.take, self.rest = take, b""

    def read(self, descriptor: int) -> bool:
        """Returns False at the end of the stream."""
        chunk = os.read(descriptor, 65536)
        *lines, self.rest = (self.rest + chunk).split(b"\n")
        if self.rest and not chunk:
            lines.append(self.rest)
        for line in lines:
            self.take(line.decode(errors="replace"))
        return bool(chunk)
