"""The folder whose `data` gets an unpacked backup, and the notes about it.

entries   the archive's list of the selection
source    what is being unpacked, and into which folder, so that a later run can continue
changes   only if `data` has just what differs: what else has to change
archive   marks the folder as complete
seal      how many entries it had then, and their newest ctime
"""

from __future__ import annotations

import os
import shutil
from dataclasses import dataclass
from pathlib import Path

from .differences import is_folder
from .settings import read_note


@dataclass(frozen=True)
class Staging:
    folder: Path
    # The folder itself, unless an application can write to that.
    notes: Path

    @property
    def is_exposed(self) -> bool:
        return self.notes != self.folder

    def remove(self) -> None:
        for path in (self.notes, self.folder):
            if is_folder(str(path)):
                shutil.rmtree(path)
            else:
                path.unlink(missing_ok=True)

    def create(self) -> None:
        self.remove()
        self.folder.mkdir(0o700)
        self.notes.mkdir(0o700, parents=True, exist_ok=True)

    def note_source(self, source: str) -> None:
        (self.notes / "source").write_text(f"{self.identity()} {source}")

    def reopen(self, source: str) -> bool:
        """Whether it has files of an earlier run from that source. It then no longer counts as complete."""
        if read_note(self.notes / "source") != f"{self.identity()} {source}":
            return False
        if (self.notes / "seal").exists() and not self.is_sealed():
            return False
        for name in ("archive", "changes", "seal"):
            (self.notes / name).unlink(missing_ok=True)
        return True

    def complete(self, archive: str) -> None:
        (self.notes / "archive").write_text(f"{archive}\n")

    def seal(self) -> None:
        if self.is_exposed:
            (self.notes / "seal").write_text(" ".join(map(str, self.fingerprint())))

    def is_sealed(self) -> bool:
        """Whether nothing in it has changed since `seal`. No process can set a ctime back."""
        sealed = read_note(self.notes / "seal").split()
        if not sealed or not read_note(self.notes / "source").startswith(f"{self.identity()} "):
            return False
        count, newest = self.fingerprint()
        return count == int(sealed[0]) and newest <= int(sealed[1])

    def identity(self) -> str:
        if not is_folder(str(self.folder)):
            return "none"
        found = self.folder.lstat()
        return f"{found.st_ino}:{found.st_uid}:{found.st_gid}:{found.st_mode}"

    def fingerprint(self) -> tuple[int, int]:
        count = newest = 0
        for parent, folders, files in os.walk(self.folder):
            for name in folders + files:
                count, newest = count + 1, max(newest, os.lstat(f"{parent}/{name}").st_ctime_ns)
        return count, newest
