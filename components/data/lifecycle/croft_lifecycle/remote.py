"""A Copier on another node, through `kubectl exec`. Each request and each answer is a line of JSON. No file crosses the API."""

from __future__ import annotations

import json
import os
import queue
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from .copier import Copier
from .errors import Failure, RepositoryLocked, RepositoryUnreachable, describe
from .kubectl import wait_until
from .locks import host_lock
from .pods import NodeReaders
from .process import Runner
from .progress import report
from .settings import Settings, read_note
from .watchdog import Stalled, kill_tree, process_tree

ERRORS = {one.__name__: one for one in (Failure, RepositoryLocked, RepositoryUnreachable, Stalled)}
HOST_BACKUP_SECONDS = 6 * 3600

# The first line has this package, so that both ends are of one version.
BOOTSTRAP = """
import json, pathlib, sys, tempfile
modules, options = json.loads(sys.stdin.readline())
with tempfile.TemporaryDirectory() as folder:
    pathlib.Path(folder, "croft_lifecycle").mkdir()
    for name, text in modules.items():
        pathlib.Path(folder, "croft_lifecycle", name).write_text(text)
    sys.path.insert(0, folder)
    from croft_lifecycle.remote import serve
serve(**options)
"""


class RemoteCopier:
    def __init__(
        self,
        node: str,
        readers: NodeReaders,
        settings: Settings,
        runner: Runner,
        on_progress: Callable[[int, int], None],
    ) -> None:
        self.node, self.runner, self.on_progress = node, runner, on_progress
        command = readers.command(node, f'{settings.scripts["use_borg"]}\nexec python3 -IBu -X utf8 -c "$1"', BOOTSTRAP)
        pipe = subprocess.PIPE
        self.child = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, errors="replace")
        self.answers: queue.Queue[dict[str, Any]] = queue.Queue()
        self.requests: queue.Queue[object] = queue.Queue()
        options = {
            "home": str(settings.files["home"]),
            "lock": settings.files["lock"].name,
            "unit": settings.backup_unit,
            "stall_seconds": settings.stall_seconds,
            "checkpoint_seconds": settings.checkpoint_seconds,
        }
        self.requests.put([{one.name: one.read_text() for one in Path(__file__).parent.glob("*.py")}, options])
        for work in (self.write, self.read):
            threading.Thread(target=work, daemon=True).start()

    def write(self) -> None:
        """With a heartbeat, since the node does not notice a control plane that has lost power."""
        assert self.child.stdin
        with suppress(OSError), self.child.stdin:
            while self.child.poll() is None:
                request = None
                with suppress(queue.Empty):
                    request = self.requests.get(timeout=1)
                print(json.dumps(request), file=self.child.stdin, flush=True)

    def read(self) -> None:
        others: deque[str] = deque(maxlen=2)
        for line in self.child.stdout or []:
            try:
                self.answers.put({**json.loads(line)})
            except (ValueError, TypeError):
                others.append(line.strip())
        self.answers.put({"error": "Failure", "text": f"the connection has ended: {' '.join(others) or 'no reason'}"})

    def call(self, method: str, *arguments: object) -> Any:
        self.requests.put([method, arguments])
        while True:
            try:
                answer = self.answers.get(timeout=self.runner.stall_seconds)
            except queue.Empty:
                raise Stalled(
                    f"the copy on {self.node} has made no progress for {self.runner.stall_seconds:g} s; "
                    "check that host, and run it again"
                ) from None
            self.runner.heartbeat()
            if "result" in answer:
                return answer["result"]
            if "error" in answer:
                raise ERRORS.get(answer["error"], Failure)(f"on {self.node}, {answer['text']}")
            if "progress" in answer:
                self.on_progress(*answer["progress"])
            if "waiting" in answer:
                report(f"Waiting for another backup or restore on {self.node}.")

    def __getattr__(self, method: str) -> Callable[..., Any]:
        return partial(self.call, method)

    def close(self) -> None:
        self.child.kill()
        self.child.wait()


def serve(home: str, lock: str, unit: str, stall_seconds: float, checkpoint_seconds: int) -> None:
    requests: queue.Queue[Any] = queue.Queue()
    heard = [time.monotonic()]
    sending = threading.Lock()

    def send(**answer: object) -> None:
        with sending:
            print(json.dumps(answer), flush=True)

    def listen() -> None:
        for request in map(json.loads, sys.stdin):
            heard[0] = time.monotonic()
            if request:
                requests.put(request)
            send()

    def end_when_abandoned() -> None:
        listener = threading.Thread(target=listen, daemon=True)
        listener.start()
        while listener.is_alive() and time.monotonic() - heard[0] < stall_seconds:
            listener.join(1)
        for pid in process_tree(os.getpid())[1:]:
            kill_tree(pid)
        os._exit(1)

    def is_idle() -> bool:
        return b"activating" not in subprocess.run(["systemctl", "is-active", unit], capture_output=True).stdout

    repository = read_note(Path(home, "repository"))
    if not repository:
        return send(error="Failure", text="the backups are not set up yet; run `npx croft up` first")
    threading.Thread(target=end_when_abandoned, daemon=True).start()
    # Both start at a fixed time, so without this, the same one would find the repository locked every night.
    if not is_idle():
        send(waiting=True)
        wait_until(HOST_BACKUP_SECONDS, is_idle, 3)
    runner = Runner(stall_seconds, lambda: None)
    copier = Copier(repository, runner, checkpoint_seconds, lambda *counts: send(progress=counts))
    with host_lock(Path(home, lock), lambda: send(waiting=True)):
        while True:
            method, arguments = requests.get()
            try:
                send(result=getattr(copier, method)(*arguments))
            except Exception as error:
                send(error=type(error).__name__, text=describe(error))
