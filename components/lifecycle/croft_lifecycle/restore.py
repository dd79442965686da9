"""python3 -m croft_lifecycle.restore STEP REQUEST: the steps of components/lifecycle/data/restore.ts, which has their watchdog."""

from __future__ import annotations

import errno
import json
import math
import os
import shutil
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .borg import Borg
from .errors import DiskFull, Failure
from .extraction import Extraction
from .listing import SQLITE_SUFFIXES, ArchivedVolume
from .merge import Merge
from .process import Runner
from .settings import read_note
from .unpack import Unpacker

RUNNER = Runner(math.inf, lambda: None)


@dataclass(frozen=True)
class Steps:
    """Each step returns what restore.ts calls its `Outcome`."""

    repository: str
    archive: str
    root: str
    selected: str
    is_file: bool
    label: str
    lock_wait: int
    free_mebibytes: str
    # The folder that gets `restoring` and `before-restore-TIME`.
    parent: str
    data: str = ""
    is_nfs: bool = False
    keeps_added: bool = False
    by_content: bool = False

    def unpacker(self, name: str = "restoring") -> Unpacker:
        companions = tuple(self.selected + suffix for suffix in SQLITE_SUFFIXES if self.is_file)
        volume = ArchivedVolume(Borg(self.repository, RUNNER, self.lock_wait), self.archive, self.root, companions)
        staging = Path(self.parent, name)
        extraction = Extraction(volume, self.label, staging)
        return Unpacker(volume, self.label, self.selected, staging, self.free_mebibytes, extraction)

    def unpack_all(self) -> dict[str, Any]:
        unpacker = self.unpacker()
        try:
            mebibytes = unpacker.unpack_all()
            unpacker.extraction.spare_damaged()
            return {"mebibytes": mebibytes, **damage_of(unpacker)}
        except DiskFull:
            if self.is_file or not os.path.isdir(self.data):
                raise
        # The disk has no room for the volume twice.
        unpacker = self.unpacker()
        unpacker.unpack_differences(self.data, self.is_nfs, by_content=True)
        return {"byContent": True, **damage_of(unpacker)}

    def unpack_differences(self) -> dict[str, Any]:
        unpacker = self.unpacker()
        unpacker.unpack_differences(self.data, self.is_nfs, by_content=False)
        return damage_of(unpacker)

    def catch_up(self) -> dict[str, Any]:
        unpacker = self.unpacker()
        with unpacker.removed_if_full():
            unpacker.catch_up(self.data, self.is_nfs, self.by_content)
        return damage_of(unpacker)

    def unpack_elsewhere(self) -> dict[str, Any]:
        suffixes = ["", *(SQLITE_SUFFIXES if self.is_file else [])]
        for target in (self.data + suffix for suffix in suffixes):
            if os.path.lexists(target):
                raise Failure(f"{target} exists, and is not replaced; name another folder with --to")
        os.makedirs(self.parent, 0o700, exist_ok=True)
        unpacker = self.unpacker(".croft-restoring")
        unpacker.unpack_all()
        for suffix in suffixes:
            if os.path.lexists(source := unpacker.extraction.staged(self.selected + suffix)):
                os.rename(source, self.data + suffix)
        shutil.rmtree(unpacker.staging)
        return damage_of(unpacker)

    def merge(self) -> dict[str, Any]:
        staging = Path(self.parent, "restoring")
        if read_note(staging / "archive") != self.archive:
            raise Failure(f"the unpacked backup of {self.label} is gone; run this again")
        while os.path.lexists(former := f"{self.parent}/before-restore-{time.strftime('%Y-%m-%dT%H.%M.%S')}"):
            time.sleep(0.2)
        merge = Merge(staging, os.path.realpath(self.data), former, self.selected, self.keeps_added, RUNNER)
        merge.run()
        if self.by_content and os.path.lexists(former):
            Path(f"{former}.written").write_bytes(b"".join(os.fsencode(f".{path}\0") for path in merge.written))
        # A volume may have several filesystems.
        RUNNER.output("flushing the files", "sync", "-f", self.parent, *(merge.data + one for one in merge.pinned))
        return {"former": former} if os.path.lexists(former) else {}


def damage_of(unpacker: Unpacker) -> dict[str, Any]:
    return {"damaged": sorted(unpacker.extraction.damaged)}


if __name__ == "__main__":
    try:
        if sys.argv[1] != "merge":
            os.environ["TZ"] = "UTC"
        print(json.dumps(getattr(Steps(**json.loads(sys.argv[2])), sys.argv[1])()))
    except (Failure, OSError) as error:
        is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
        sys.exit(f"{error}; make room, and run this again" if is_full else str(error))
