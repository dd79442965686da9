"""python3 -m croft_lifecycle.restore STEP NOTES REQUEST: the steps of components/data/recovery/restore-steps.ts, which has their watchdog."""

from __future__ import annotations

import errno
import hashlib
import json
import math
import os
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .borg import Borg
from .confine import command_prefix, confine
from .errors import DiskFull, Failure, describe
from .extraction import Extraction
from .host_files import restore_files
from .listing import SQLITE_SUFFIXES, ArchivedVolume
from .merge import Merge
from .process import Runner
from .settings import read_note
from .staging import Staging
from .unpack import Unpacker

RUNNER = Runner(math.inf, lambda: None)


@dataclass
class Steps:
    """Each step returns what restore-steps.ts calls its `Outcome`."""

    # The folder for notes that must not be inside a volume.
    notes: str
    repository: str
    archive: str
    root: str
    selected: str
    is_file: bool
    label: str
    lock_wait: int
    bypasses_lock: bool
    free_mebibytes: str
    # The folder that gets `restoring` and `before-restore-TIME`.
    parent: str
    data: str = ""
    is_nfs: bool = False
    keeps_added: bool = False
    by_content: bool = False
    # The folders that applications can write to, besides the one that is restored.
    writable: list[str] = field(default_factory=list)
    needed_mebibytes: int = 0

    def borg(self) -> Borg:
        return Borg(self.repository, RUNNER, self.lock_wait, self.bypasses_lock)

    def enter(self) -> Staging:
        """Resolves the owner's symbolic links. From then on, none is followed that an application could have made."""
        is_inside = os.path.dirname(self.parent) == self.data
        given = self.data if is_inside else self.parent
        self.writable.append(given)
        (real,) = confine([f"{given}/"], self.writable)
        self.parent = real + self.parent[len(given) :]
        self.data = self.data and real + self.data[len(given) :]
        folder = Path(self.parent, "restoring")
        if not is_inside:
            return Staging(folder, folder)
        if os.path.islink(self.parent):
            os.unlink(self.parent)
        os.makedirs(self.parent, 0o700, exist_ok=True)
        return self.exposed(folder)

    def exposed(self, folder: Path) -> Staging:
        return Staging(folder, Path(self.notes, hashlib.sha256(bytes(folder)).hexdigest()[:16], "restoring"))

    def unpacker(self, staging: Staging) -> Unpacker:
        companions = tuple(self.selected + suffix for suffix in SQLITE_SUFFIXES if self.is_file)
        volume = ArchivedVolume(self.borg(), self.archive, self.root, companions)
        extraction = Extraction(volume, self.label, staging)
        return Unpacker(volume, self.label, self.selected, staging, self.free_mebibytes, extraction)

    def unpack_all(self) -> dict[str, Any]:
        unpacker = self.unpacker(self.enter())
        try:
            mebibytes = unpacker.unpack_all()
            unpacker.extraction.spare_damaged()
            unpacker.seal(is_whole=True)
            return {"mebibytes": mebibytes, **damage_of(unpacker)}
        except DiskFull:
            if self.is_file or not os.path.isdir(self.data):
                raise
        # The disk has no room for the volume twice.
        self.by_content = True
        return {"byContent": True, **self.unpack_differences(unpacker.staging)}

    def unpack_differences(self, staging: Staging | None = None) -> dict[str, Any]:
        unpacker = self.unpacker(staging or self.enter())
        unpacker.unpack_differences(self.data, self.is_nfs, self.by_content)
        unpacker.seal(is_whole=False)
        return damage_of(unpacker)

    def check_seal(self) -> dict[str, Any]:
        return {"isSealed": self.enter().is_sealed()}

    def discard(self) -> dict[str, Any]:
        self.enter().remove()
        return {}

    def catch_up(self) -> dict[str, Any]:
        unpacker = self.unpacker(self.enter())
        # Otherwise, the run after a failure would take these changes for the application's.
        (unpacker.staging.notes / "seal").unlink(missing_ok=True)
        with unpacker.removed_if_full():
            unpacker.catch_up(self.data, self.is_nfs, self.by_content)
        return damage_of(unpacker)

    def begin_receiving(self) -> dict[str, Any]:
        """Before rsync copies what another host has unpacked."""
        staging, source = self.enter(), f"a copy of {self.archive}{self.selected!a}"
        if not staging.reopen(source):
            staging.create()
            staging.note_source(source)
        unpacker = self.unpacker(staging)
        present = int(RUNNER.output("measuring the copy", "du", "-sk", str(staging.folder)).split()[0]) // 1024
        with unpacker.removed_if_full():
            unpacker.require_space(self.needed_mebibytes - present)
        return {"target": {"folder": f"{staging.folder}/data", "writable": self.writable}}

    def end_receiving(self) -> dict[str, Any]:
        staging = self.enter()
        RUNNER.output("flushing the files", "sync", "-f", str(staging.folder))
        staging.complete(self.archive)
        staging.seal()
        return {}

    def unpack_elsewhere(self) -> dict[str, Any]:
        confine([self.data], self.writable)
        suffixes = ["", *(SQLITE_SUFFIXES if self.is_file else [])]
        for target in (self.data + suffix for suffix in suffixes):
            if os.path.lexists(target):
                raise Failure(f"{target} exists, and is not replaced; name another folder with --to")
        os.makedirs(self.parent, 0o700, exist_ok=True)
        # The folder may be a volume too.
        unpacker = self.unpacker(self.exposed(self.enter().folder.with_name(".croft-restoring")))
        unpacker.unpack_all()
        for suffix in suffixes:
            if os.path.lexists(source := unpacker.extraction.staged(self.selected + suffix)):
                os.rename(source, self.data + suffix)
        unpacker.staging.remove()
        return damage_of(unpacker)

    def unpack_host_files(self) -> dict[str, Any]:
        confine([f"{self.parent}/{os.path.basename(self.root)}" if self.parent else f"/{self.root}"], self.writable)
        return {"damaged": restore_files(self.borg(), self.archive, self.root, self.parent)}

    def merge(self) -> dict[str, Any]:
        staging = self.enter()
        if read_note(staging.notes / "archive") != self.archive or not staging.folder.is_dir():
            raise Failure(f"the unpacked backup of {self.label} is gone; run this again")
        while os.path.lexists(former := f"{self.parent}/before-restore-{time.strftime('%Y-%m-%dT%H.%M.%S')}"):
            time.sleep(0.2)
        merge = Merge(staging, self.data, former, self.selected, self.keeps_added, RUNNER)
        merge.run()
        outcome = {"former": former} if os.path.lexists(former) else {}
        if outcome:
            notes = self.exposed(staging.folder).notes.parent
            outcome["undo"] = merge.write_undo(notes, command_prefix([f"{self.data}/"], self.writable))
        # A volume may have several filesystems.
        RUNNER.output("flushing the files", "sync", "-f", self.parent, *(merge.data + one for one in merge.pinned))
        return outcome


def damage_of(unpacker: Unpacker) -> dict[str, Any]:
    return {"damaged": sorted(unpacker.extraction.damaged)}


if __name__ == "__main__":
    try:
        if sys.argv[1] != "merge":
            os.environ["TZ"] = "UTC"
        print(json.dumps(getattr(Steps(sys.argv[2], **json.loads(sys.argv[3])), sys.argv[1])()))
    except Exception as error:
        is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
        sys.exit(f"{error}; make room, and run this again" if is_full else describe(error))
