"""The part of a backup that runs on the host of a volume. Arguments and results are JSON, for remote.py."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import replace
from typing import Any, TypedDict

from .borg import Borg
from .process import Runner

# What a restore keeps inside a `path`. See components/lifecycle/data/restore.ts.
RESTORE_FOLDER = ".croft-restore"

# Borg's warnings about a file that is written, replaced or deleted while it is read. 116 is ESTALE.
CONCURRENT_CHANGE = re.compile(r"file changed while we backed it up|\(race condition\)|\[Errno (2|20|116)\]")


class Created(TypedDict):
    # Both are 0 during the stop, since Borg reads all archives of the repository for its statistics.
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
        self.borg = Borg(repository, runner, max(1, int(runner.stall_seconds * 0.9)))

    def contents(self) -> tuple[str, list[str]]:
        """The repository's ID, and the names of its archives, oldest first."""
        listed = json.loads("".join(self.borg.run("list", "--json", "--consider-checkpoints", self.borg.repository)))
        return listed["repository"]["id"], [one["name"] for one in listed["archives"]]

    def delete(self, archives: list[str]) -> None:
        # Without a name, Borg would delete the repository.
        if archives:
            self.borg.run("delete", self.borg.location(archives[0]), *archives[1:])

    def test(self, path: str, *expression: str) -> bool:
        return self.runner.run(f"reading {path}", ["test", *expression]).code == 0

    def resolve(self, path: str) -> str:
        return self.runner.output(f"reading {path}", "realpath", path)

    def is_empty(self, folder: str) -> bool:
        return not self.runner.run(f"reading {folder}", ["find", folder, "!", "-type", "d", "-print", "-quit"]).lines

    def mark_recent(self, folders: list[str], since: int) -> None:
        """A second write to a mapped page changes no time of its file, so Borg has to read all recent files again."""
        recent = ["-type", "f", "-newerct", f"@{since - 600}", "-exec", "touch", "-ac", "{}", "+"]
        self.runner.output("marking the recent files", "find", *folders, *recent)

    def create(
        self, archive: str, folder: str, paths: list[str], changing: list[str], cache: str, comment: str, in_stop: bool
    ) -> Created:
        """`changing` are those of the paths that may be written to meanwhile."""
        created = Created(files=0, bytes=0, unreadable="")

        def accepts(warning: str) -> bool:
            if not changing or (changing != paths and not warning.startswith(tuple(changing))):
                return False
            if CONCURRENT_CHANGE.search(warning):
                return True
            if warning.startswith(tuple(changing)):
                created["unreadable"] = created["unreadable"] or " ".join(warning.split())
            return not in_stop

        def on_event(event: dict[str, Any]) -> None:
            if "nfiles" in event:
                self.on_progress(event["nfiles"], event["original_size"])

        options = [
            # Borg takes braces for placeholders.
            *["--comment", re.sub("([{}])", r"\1\1", comment), "--compression", "auto,zstd", "--progress"],
            # This saves a tenth of a walk. The users are those of containers, which cannot make a file immutable.
            *["--numeric-ids", "--noflags"],
            *["--checkpoint-interval", str(0 if in_stop else self.checkpoint_seconds)],
            *([] if in_stop else ["--json"]),
            *([] if paths else ["--paths-from-stdin"]),
            *[f"--exclude=pf:{path}/{RESTORE_FOLDER}" for path in paths if folder == "/"],
        ]
        borg = replace(self.borg, lock_wait=1) if in_stop else self.borg
        arguments = [*options, borg.location(archive), *paths]
        lines = borg.run("create", *arguments, folder=folder, cache=cache, accepts=accepts, on_event=on_event)
        if not in_stop:
            stats = json.loads("".join(lines))["archive"]["stats"]
            created["files"], created["bytes"] = stats["nfiles"], stats["original_size"]
        return created
