"""Pauses pods on all their nodes together. Each node ends its pause by itself: see freezer.py."""

from __future__ import annotations

import json
import queue
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress

from .errors import PauseFailed
from .freezer import SOURCE
from .kubectl import Object
from .pods import NodeReaders
from .release import containers

MAX_SECONDS = 120
# How long a node may take to start its freezer, or to answer after the deadline.
ANSWER_SECONDS = 30

START_FREEZER = """set -e
systemctl stop croft-pause.service 2>/dev/null || :
folder=/run/croft-pause
install -d -m 0700 "$folder"
printf %s "$1" >"$folder/freezer.py"
exec systemd-run --quiet --pipe --collect --unit croft-pause --description 'Pause of a release for its backup' \\
  --property "ExecStopPost=/usr/bin/env python3 -IS $folder/freezer.py resume" --property TimeoutStopSec=1h \\
  -- /usr/bin/env python3 -IS "$folder/freezer.py" hold
"""


def liveness_seconds(probe: Object) -> float:
    """How soon a container that stops answering is killed. A command fails at once, and a request at its timeout."""
    waits = 0 if "exec" in probe else probe.get("timeoutSeconds", 1)
    return float((probe.get("failureThreshold", 3) - 1) * probe.get("periodSeconds", 10) + waits)


def deadline_seconds(pods: list[Object], expected: float) -> float:
    """`pods` are all of the release, since the probe of one may depend on another. `expected` is what the last pass took."""
    probes = [container.get("livenessProbe") for pod in pods for container in containers(pod["spec"])]
    return min(8 + 2 * expected, MAX_SECONDS, *(0.75 * liveness_seconds(probe) for probe in probes if probe))


class Freezer:
    def __init__(self, node: str, readers: NodeReaders, request: Object) -> None:
        self.node, self.timeout = node, request["seconds"] + ANSWER_SECONDS
        command, pipe = readers.command(node, START_FREEZER, SOURCE), subprocess.PIPE
        self.child = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, errors="replace")
        self.answers: queue.Queue[str] = queue.Queue()
        threading.Thread(target=self.read, daemon=True).start()
        self.send(json.dumps(request))

    def read(self) -> None:
        for line in self.child.stdout or []:
            self.answers.put(line.strip())
        self.answers.put("the connection has ended")

    def send(self, line: str) -> None:
        """A freezer that has ended has said why."""
        with suppress(OSError):
            print(line, file=self.child.stdin, flush=True)

    def expect(self, wanted: str) -> None:
        answer = "it does not answer"
        with suppress(queue.Empty):
            answer = self.answers.get(timeout=self.timeout)
        if answer != wanted:
            raise PauseFailed(f"on {self.node}, {answer}")

    def close(self) -> None:
        assert self.child.stdin
        with suppress(OSError):
            self.child.stdin.close()
        with suppress(subprocess.TimeoutExpired):
            self.child.wait(5)
        self.child.kill()
        self.child.wait()


class Pause:
    def __init__(self, readers: NodeReaders, pods: list[Object], deadline: float, shared: list[str]) -> None:
        """`shared` are the folders on shared storage that this host reads meanwhile."""
        self.readers, self.pods, self.deadline, self.shared = readers, pods, deadline, shared
        self.seconds = 0.0

    def request_for(self, node: str) -> Object:
        return {
            "pods": [pod["metadata"]["uid"] for pod in self.pods if pod["spec"]["nodeName"] == node],
            "seconds": self.deadline,
            "shared": [] if node == self.readers.own_node else self.shared,
        }

    @contextmanager
    def held(self) -> Iterator[None]:
        """Raises PauseFailed unless every container has stayed paused throughout."""
        if self.pods and self.deadline < 1:
            raise PauseFailed("a liveness probe would fail even in a pause of a second")
        with ExitStack() as stack:
            freezers = [
                stack.enter_context(closing(Freezer(node, self.readers, self.request_for(node))))
                for node in sorted({pod["spec"]["nodeName"] for pod in self.pods})
            ]
            for freezer in freezers:
                freezer.expect("ready")
            began = time.monotonic()
            try:
                send_to_all(freezers, "pause", "paused")
                yield
                send_to_all(freezers, "resume", "resumed")
            finally:
                self.seconds = min(time.monotonic() - began, self.deadline) if freezers else 0


def send_to_all(freezers: list[Freezer], command: str, answer: str) -> None:
    for freezer in freezers:
        freezer.send(command)
    for freezer in freezers:
        freezer.expect(answer)
