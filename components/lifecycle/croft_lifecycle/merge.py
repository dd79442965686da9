"""Moves what unpack.py has extracted into the stopped release's volume, and what that replaces into another folder."""

from __future__ import annotations

import json
import os
import shutil
import stat
from dataclasses import dataclass
from pathlib import Path

from .differences import children, is_folder
from .listing import Entry
from .settings import read_note


def permissions(mode: str) -> int:
    """From "-rwsr-x---"."""
    plain = sum(0o400 >> at for at, letter in enumerate(mode[1:]) if letter.islower())
    return plain + sum(0o4000 >> at for at, letter in enumerate(mode[3::3]) if letter in "sStT")


@dataclass(frozen=True)
class Merge:
    staging: Path
    data: str
    former: str
    selected: str
    # Whether the files stay that the backup lacks.
    keeps_added: bool

    def run(self) -> None:
        changes = json.loads(read_note(self.staging / "changes") or "{}")
        # After an interruption, the rest must not pass for all of it.
        for mark in ("complete", "archive"):
            (self.staging / mark).unlink(missing_ok=True)
        for path in [] if self.keeps_added else changes.get("added", []):
            self.set_aside(path)
        if (self.staging / "data").exists():
            self.move_in("", is_complete=not changes)
        for entry in (Entry(*one) for one in changes.get("rights", [])):
            path = self.data + entry.path
            os.chown(path, entry.uid, entry.gid)
            os.chmod(path, permissions(entry.mode))
            if entry.mode[0] == "d":
                os.utime(path, (entry.mtime, entry.mtime))
        shutil.rmtree(self.staging)

    def set_aside(self, path: str) -> None:
        os.makedirs(os.path.dirname(self.former + path), exist_ok=True)
        os.rename(self.data + path, self.former + path)

    def move_in(self, path: str, is_complete: bool) -> None:
        source, target = f"{self.staging}/data{path}", self.data + path
        if not (is_folder(source) and is_folder(target)):
            if os.path.lexists(target):
                self.set_aside(path)
            return os.rename(source, target)
        archived = os.lstat(source)
        if path == self.selected and is_complete and not self.keeps_added:
            for name in children(target):
                self.set_aside(f"{path}/{name}")
        for name in os.listdir(source):
            self.move_in(f"{path}/{name}", is_complete)
        if len(path) >= len(self.selected):
            os.chown(target, archived.st_uid, archived.st_gid)
            os.chmod(target, stat.S_IMODE(archived.st_mode))
            os.utime(target, ns=(archived.st_atime_ns, archived.st_mtime_ns))
