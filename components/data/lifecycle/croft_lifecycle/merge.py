"""Moves what unpack.py has extracted into the stopped release's volume, and what that replaces into another folder."""

from __future__ import annotations

import errno
import json
import os
import shlex
import stat
from collections.abc import Collection
from dataclasses import dataclass, field
from pathlib import Path

from .confine import is_within, mounts
from .differences import children, is_folder
from .listing import Entry, ancestors, database_of
from .process import Runner
from .settings import read_note
from .staging import Staging


def permissions(mode: str) -> int:
    """From "-rwsr-x---"."""
    plain = sum(0o400 >> at for at, letter in enumerate(mode[1:]) if letter.islower())
    return plain + sum(0o4000 >> at for at, letter in enumerate(mode[3::3]) if letter in "sStT")


def mount_points_in(data: str) -> list[str]:
    """Like the path of an Entry, so "" is the folder itself."""
    return [point[len(data) :] for point, _ in mounts() if is_within(point, data)]


def is_file(path: str) -> bool:
    return os.path.isfile(path) and not os.path.islink(path)


def copy_rights(source: os.stat_result, target: str) -> None:
    os.chown(target, source.st_uid, source.st_gid)
    os.chmod(target, stat.S_IMODE(source.st_mode))


@dataclass
class Merge:
    staging: Staging
    data: str
    former: str
    selected: str
    # Whether the files stay that the backup lacks.
    keeps_added: bool
    runner: Runner
    # What has been put into the volume.
    written: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        # A mount point cannot be renamed, and would move with a folder above it.
        self.pinned = {path for point in mount_points_in(self.data) for path in [*ancestors(point), point]}

    def run(self) -> None:
        changes = json.loads(read_note(self.staging.notes / "changes") or "{}")
        # After an interruption, the rest must not pass for all of it.
        (self.staging.notes / "archive").unlink()
        added = set(changes.get("added", []))
        for path in [path for path in added if not self.keeps_added or self.is_stale_journal(path, added)]:
            self.set_aside(path)
        if (self.staging.folder / "data").exists():
            self.move_in("", is_complete=not changes)
        for path, source in changes.get("links", []):
            self.link(path, source)
        for entry in (Entry(*one) for one in changes.get("rights", [])):
            path = self.data + entry.path
            os.chown(path, entry.uid, entry.gid)
            os.chmod(path, permissions(entry.mode))
            os.utime(path, (entry.mtime, entry.mtime))
        self.staging.remove()

    def write_undo(self, notes: Path, confinement: list[str]) -> str:
        """Returns a script that puts back what was replaced. It is among the notes, where no application can change it."""
        notes.mkdir(0o700, parents=True, exist_ok=True)
        script = notes / f"{os.path.basename(self.former)}.undo"
        Path(f"{script}-files").write_bytes(b"".join(os.fsencode(f".{path}\0") for path in self.written))
        steps = 'cd "$1" && ls "$2/" >/dev/null && xargs -0r rm -rf <"$0" && cp -a "$2/." .'
        script.write_text(
            shlex.join([*confinement, "sh", "-c", steps, f"{script}-files", self.data, self.former]) + "\n"
        )
        return str(script)

    def is_stale_journal(self, path: str, added: Collection[str]) -> bool:
        """SQLite would replay today's journal over the restored database, and corrupt it."""
        database = database_of(path)
        if database is None or database in added or not is_file(self.data + path):
            return False
        return is_file(self.data + database) or is_file(f"{self.staging.folder}/data{database}")

    def move(self, source: str, target: str) -> None:
        try:
            os.rename(source, target)
        except OSError as error:
            if error.errno != errno.EXDEV:
                raise
            self.runner.output(f"moving {source} to another filesystem", "mv", "-T", "--", source, target)

    def set_aside(self, path: str) -> None:
        if path in self.pinned:
            for name in children(self.data + path):
                self.set_aside(f"{path}/{name}")
            return
        # With the owners of the originals, since `cp -a` gives them these when the undo script copies the files back.
        for folder in ancestors(path):
            if not os.path.lexists(self.former + folder):
                os.mkdir(self.former + folder)
                copy_rights(os.lstat(self.data + folder), self.former + folder)
        self.move(self.data + path, self.former + path)

    def move_in(self, path: str, is_complete: bool) -> None:
        source, target = f"{self.staging.folder}/data{path}", self.data + path
        if not (is_folder(source) and is_folder(target)):
            if os.path.lexists(target):
                self.set_aside(path)
            self.written.append(path)
            return self.move(source, target)
        archived, names = os.lstat(source), set(os.listdir(source))
        if is_complete:
            is_replaced = path == self.selected and not self.keeps_added
            for name in children(target):
                is_journal = name not in names and database_of(name) in names and is_file(f"{target}/{name}")
                if is_replaced or is_journal:
                    self.set_aside(f"{path}/{name}")
        for name in names:
            self.move_in(f"{path}/{name}", is_complete)
        if len(path) >= len(self.selected):
            copy_rights(archived, target)
            os.utime(target, ns=(archived.st_atime_ns, archived.st_mtime_ns))

    def link(self, path: str, source: str) -> None:
        """Makes a further hard link, unless it is one already."""
        target, first = self.data + path, self.data + source
        if os.path.lexists(target) and os.path.samestat(os.lstat(target), os.lstat(first)):
            return
        folder = os.lstat(os.path.dirname(target))
        if os.path.lexists(target):
            self.set_aside(path)
        self.written.append(path)
        try:
            os.link(first, target, follow_symlinks=False)
        except OSError as error:
            if error.errno != errno.EXDEV:
                raise
            self.runner.output(f"copying {first} to another filesystem", "cp", "-aT", "--", first, target)
        os.utime(os.path.dirname(target), ns=(folder.st_atime_ns, folder.st_mtime_ns))
