"""The part of a backup that runs on the host of a volume. Arguments and results are JSON, for remote.py."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, TypedDict

from .borg import Borg
from .confine import command_prefix
from .errors import Failure
from .process import Runner

# What a restore keeps inside a volume that it cannot exchange as a whole. See components/data/recovery/restore.ts.
RESTORE_FOLDER = ".croft-restore"

# See components/data/backups/live/places.ts.
HEAL_SCRIPT = "/usr/local/lib/croft/backup-heal.sh"
CLOCK_SCRIPT = "/usr/local/lib/croft/backup-clock.sh"

# Borg's warnings about a file that is written, replaced or deleted while it is read.
CONCURRENT_CHANGE = re.compile(r"file changed while we backed it up|\(race condition\)|\[Errno (2|20)\]")

# On NFS, the file has been deleted, or the export has gone away. Borg then skips all that is below the path.
STALE = re.compile(r"(.*?): (?:\w+: )?\[Errno 116\]", re.DOTALL)


class Created(TypedDict):
    # Both are 0 during a pause or stop, since Borg reads all archives of the repository for its statistics.
    files: int
    bytes: int
    # The first warning about a file that could not be read.
    unreadable: str


class Copier:
    def __init__(
        self, repository: str, runner: Runner, checkpoint_seconds: int, on_progress: Callable[[int, int], None]
    ) -> None:
        self.runner, self.checkpoint_seconds, self.on_progress = runner, checkpoint_seconds, on_progress
        # Less than the watchdog's timeout, so that the error names the lock.
        self.borg = Borg(repository, runner, max(1, int(runner.stall_seconds * 0.9)), heal=self.heal)

    def heal(self) -> bool:
        return self.runner.run("checking Borg's cache", ["sh", HEAL_SCRIPT, self.borg.repository]).code == 0

    def listing(self) -> Any:
        return json.loads("".join(self.borg.run("list", "--json", "--consider-checkpoints", self.borg.repository)))

    def contents(self) -> tuple[str, list[str]]:
        """The repository's ID, and the names of its archives, oldest first. The next one will be the newest."""
        listed = self.listing()
        if any(archive["start"] > datetime.now().isoformat() for archive in listed["archives"]):
            self.runner.output("checking the clock", "sh", CLOCK_SCRIPT, self.borg.repository)
            listed = self.listing()
        return listed["repository"]["id"], [one["name"] for one in listed["archives"]]

    def delete(self, archives: list[str]) -> None:
        # Without a name, Borg would delete the repository.
        if archives:
            self.borg.run("delete", self.borg.location(archives[0]), *archives[1:])

    def test(self, path: str, *expression: str) -> bool:
        return self.runner.run(f"reading {path}", ["test", *expression]).code == 0

    def resolve(self, path: str, writable: Sequence[str] = ()) -> str:
        """Follows no link in the `writable` folders."""
        return self.runner.output(f"reading {path}", *command_prefix([f"{path}/"], [*writable]), "realpath", "-m", path)

    def read_text(self, path: str) -> str:
        return self.runner.output(f"reading {path}", "cat", path)

    def has_vanished(self, folder: str, path: str, volumes: list[str]) -> bool:
        """Whether a path is gone, while the volumes can be read."""
        script = 'cd "$1" && [ ! -e "$2" ] && shift 2 && ls -- "$@" >/dev/null'
        return self.runner.run(f"reading {path}", ["sh", "-c", script, "croft", folder, path, *volumes]).code == 0

    def info(self, archive: str) -> tuple[int, str]:
        """The bytes of an archive's files, and its comment."""
        (found,) = json.loads("".join(self.borg.run("info", "--json", self.borg.location(archive))))["archives"]
        return found["stats"]["original_size"], found["comment"]

    def mark_recent(self, folders: list[str], since: int, writable: list[str]) -> None:
        """A second write to a mapped page changes no time of its file, so Borg has to read all recent files again."""
        recent = ["-type", "f", "-newerct", f"@{since - 600}", "-exec", "touch", "-ach", "{}", "+"]
        confinement = command_prefix(folders, [*writable, *folders])
        self.runner.output("marking the recent files", *confinement, "find", *folders, *recent)

    def create(
        self,
        archive: str,
        folder: str,
        paths: list[str],
        changing: list[str],
        cache: str,
        comment: str,
        is_quiesced: bool,
        writable: list[str],
        excluded: Sequence[str] = (),
    ) -> Created:
        """`changing` are those of the paths that may be written to meanwhile."""
        created = Created(files=0, bytes=0, unreadable="")
        stale: dict[str, str] = {}

        def accepts(warning: str) -> bool:
            if not changing or (changing != paths and not warning.startswith(tuple(changing))):
                return False
            if CONCURRENT_CHANGE.search(warning):
                return True
            if match := STALE.match(warning):
                stale[match[1]] = " ".join(warning.split())
                return True
            if warning.startswith(tuple(changing)):
                created["unreadable"] = created["unreadable"] or " ".join(warning.split())
            return not is_quiesced

        def on_event(event: dict[str, Any]) -> None:
            if "nfiles" in event:
                self.on_progress(event["nfiles"], event["original_size"])

        options = [
            # Borg takes braces for placeholders.
            *["--comment", re.sub("([{}])", r"\1\1", comment), "--compression", "auto,zstd", "--progress"],
            # This saves a tenth of a walk. The users are those of containers, which cannot make a file immutable.
            *["--numeric-ids", "--noflags"],
            *["--checkpoint-interval", str(0 if is_quiesced else self.checkpoint_seconds)],
            *([] if is_quiesced else ["--json"]),
            *([] if paths else ["--paths-from-stdin"]),
            *[f"--exclude=pf:{path}/{RESTORE_FOLDER}" for path in paths],
            *[f"--exclude=pp:{path}" for path in excluded],
        ]
        borg = replace(self.borg, lock_wait=1, heal=lambda: False) if is_quiesced else self.borg
        borg = replace(borg, confinement=command_prefix([f"{folder}/{path}/" for path in paths], writable))
        arguments = [*options, borg.location(archive), *paths]
        lines = borg.run("create", *arguments, folder=folder, cache=cache, accepts=accepts, on_event=on_event)
        if lost := next((text for path, text in stale.items() if not self.has_vanished(folder, path, paths)), ""):
            if is_quiesced:
                raise Failure(f"a file could not be read: {lost}")
            created["unreadable"] = created["unreadable"] or lost
        if not is_quiesced:
            stats = json.loads("".join(lines))["archive"]["stats"]
            created["files"], created["bytes"] = stats["nfiles"], stats["original_size"]
        return created
