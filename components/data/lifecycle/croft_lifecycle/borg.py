"""Runs Borg on one repository. "All about JSON" in Borg's manual describes its events."""

from __future__ import annotations

import json
import re
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .errors import DiskFull, Failure, RepositoryDamaged, RepositoryLocked, RepositoryUnreachable
from .process import Runner

WARNING = 1

# A bad checksum, or a chunk that the repository has lost.
DAMAGE = re.compile(r"IntegrityError|Data integrity error|Object with key \w+ not found")


@dataclass(frozen=True)
class Borg:
    repository: str
    runner: Runner
    lock_wait: int
    bypasses_lock: bool = False
    # Called after a failure. Returns whether it has removed a cause, so that the command runs again.
    heal: Callable[[], bool] = field(default=lambda: False)
    # From `command_prefix` of confine.py.
    confinement: Sequence[str] = ()

    def location(self, archive: str) -> str:
        return f"{self.repository}::{archive}"

    def run(
        self,
        action: str,
        *arguments: str,
        folder: str = "/",
        cache: str = "",
        accepts: Callable[[str], bool] | None = None,
        on_line: Callable[[str], None] | None = None,
        on_event: Callable[[dict[str, Any]], None] = lambda _: None,
    ) -> list[str]:
        """`cache` names the files cache. A warning is a failure, unless `accepts` says otherwise."""
        messages: deque[str] = deque(maxlen=40)
        refused: deque[str] = deque(maxlen=3)
        accepted: deque[str] = deque(maxlen=1)

        def take(line: str) -> None:
            try:
                event = json.loads(line)
                level = event.get("levelname")
            except (ValueError, AttributeError):
                return messages.append(line)
            if level in (None, "INFO"):
                return on_event(event)
            messages.append(event["message"])
            # What SSH prints, such as a banner, does not change the exit code.
            if accepts and not event["message"].startswith("Remote: "):
                (accepted if accepts(event["message"]) else refused).append(event["message"])

        lock = ["--bypass-lock"] if self.bypasses_lock else ["--lock-wait", str(self.lock_wait)]
        command = [*self.confinement, "env", "-C", folder, "borg", action, *lock, "--log-json", *arguments]
        env = {"BORG_FILES_CACHE_SUFFIX": cache or "none", "PYTHONUTF8": "1"}
        result = self.runner.run(f"`borg {action}`", command, env, on_line, take)
        if result.code == 0 or (result.code == WARNING and accepted and not refused):
            return result.lines
        if result.code != WARNING and self.heal():
            again = replace(self, heal=lambda: False).run
            return again(
                action, *arguments, folder=folder, cache=cache, accepts=accepts, on_line=on_line, on_event=on_event
            )
        raise self.failure(action, result.code, "\n".join(refused if result.code == WARNING and refused else messages))

    def failure(self, action: str, code: int, output: str) -> Failure:
        if re.search(r"acquire the lock.*\(timeout\)", output):
            return RepositoryLocked(
                f"{self.repository} is locked by another backup, check or copy; try again when it has ended. "
                "If none is running, see docs/recovery/repositories.md#a-stale-lock"
            )
        if full := re.search("No space left on device|Insufficient free space|quota.*exceeded", output):
            failed = f"`borg {action}` has failed: {full[0]}. The disk"
            if action == "extract" and "lock.exclusive" not in output and "locking.py" not in output:
                return DiskFull(f"{failed} that it writes to is full; make room, and run this again")
            return Failure(
                f"{failed} of {self.repository}, or that of Borg's cache, is full; "
                "make room with `npx croft backup prune`, and run this again"
            )
        # A stack trace follows the message.
        message = re.split(r"^(?:Traceback|Platform:)", output, flags=re.MULTILINE)[0].splitlines()[-3:]
        cause = re.findall(r"^[\w.]*Error: .*", output, re.MULTILINE)[-1:]
        text = f"`borg {action}` has failed: {' '.join(cause or message) or f'exit code {code}'}"
        if DAMAGE.search(output):
            return RepositoryDamaged(
                f"{text}. {self.repository} is damaged; see docs/recovery/repositories.md#a-damaged-repository"
            )
        if re.search(r"^Connection closed by remote host", output, re.MULTILINE):
            return RepositoryUnreachable(text)
        return Failure(text)
