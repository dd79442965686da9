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

from .borg import Borg
from .errors import Failure
from .listing import ArchivedVolume
from .merge import Merge
from .process import Runner
from .settings import read_note
from .unpack import Unpacker


@dataclass(frozen=True)
class Steps:
    repository: str
    archive: str
    root: str
    selected: str
    label: str
    lock_wait: int
    free_mebibytes: str
    # The folder that gets `restoring` and `before-restore-TIME`.
    parent: str
    data: str = ""
    is_nfs: bool = False
    keeps_added: bool = False

    def unpacker(self, name: str = "restoring") -> Unpacker:
        borg = Borg(self.repository, Runner(math.inf, lambda: None), self.lock_wait)
        volume = ArchivedVolume(borg, self.archive, self.root)
        return Unpacker(volume, self.label, self.selected, Path(self.parent, name), self.free_mebibytes)

    def unpack_all(self) -> None:
        print(self.unpacker().unpack_all())

    def unpack_differences(self) -> None:
        self.unpacker().unpack_differences(self.data, self.is_nfs)

    def catch_up(self) -> None:
        with self.unpacker().removed_on_failure():
            self.unpacker().catch_up(self.data, self.is_nfs)

    def unpack_elsewhere(self) -> None:
        if os.path.lexists(self.data):
            raise Failure(f"{self.data} exists, and is not replaced; name another folder with --to")
        os.makedirs(self.parent, 0o700, exist_ok=True)
        unpacker = self.unpacker(".croft-restoring")
        unpacker.unpack_all()
        os.rename(f"{unpacker.staging}/data{self.selected}", self.data)
        shutil.rmtree(unpacker.staging)

    def merge(self) -> None:
        """Prints where the replaced files are, if there are any."""
        staging = Path(self.parent, "restoring")
        if read_note(staging / "archive") != self.archive:
            raise Failure(f"the unpacked backup of {self.label} is gone; run this again")
        while os.path.lexists(former := f"{self.parent}/before-restore-{time.strftime('%Y-%m-%dT%H.%M.%S')}"):
            time.sleep(0.2)
        Merge(staging, os.path.realpath(self.data), former, self.selected, self.keeps_added).run()
        Runner(math.inf, lambda: None).output("flushing the files", "sync", "-f", self.parent)
        if os.path.lexists(former):
            print(former)


if __name__ == "__main__":
    try:
        if sys.argv[1] != "merge":
            os.environ["TZ"] = "UTC"
        getattr(Steps(**json.loads(sys.argv[2])), sys.argv[1])()
    except (Failure, OSError) as error:
        is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
        sys.exit(f"{error}; make room, and run this again" if is_full else str(error))
