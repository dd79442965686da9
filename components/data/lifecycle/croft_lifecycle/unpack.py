"""Prepares a restore in a staging folder, while the release runs. merge.py puts it in place."""

from __future__ import annotations

import errno
import hashlib
import json
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial

from .differences import compare, is_folder, same_rights, same_time
from .errors import DiskFull, Failure, RepositoryDamaged
from .extraction import Extraction, Tally
from .listing import ArchivedVolume, Entry, ancestors
from .progress import Meter
from .settings import read_note
from .staging import Staging

# A second write to a mapped page changes no time of its file, so the ctime says nothing about a file that is this new.
RECENT_SECONDS = 600


def sha256_of(path: str) -> str:
    digest = hashlib.sha256()
    with open(path, "rb") as file:
        for block in iter(partial(file.read, 2**20), b""):
            digest.update(block)
    return digest.hexdigest()


@dataclass(frozen=True)
class Unpacker:
    volume: ArchivedVolume
    label: str
    # Like the path of an Entry.
    selected: str
    staging: Staging
    # Shell text that prints the free MiB of its argument.
    free_mebibytes: str
    extraction: Extraction

    @contextmanager
    def removed_if_full(self) -> Iterator[None]:
        """The release must not be left with a full disk. After any other failure, the next run continues."""
        try:
            yield
        except (DiskFull, OSError) as error:
            if isinstance(error, DiskFull) or error.errno in (errno.ENOSPC, errno.EDQUOT):
                self.staging.remove()
            raise

    @contextmanager
    def filling(self) -> Iterator[bool]:
        """Yields whether `data` has files of an earlier run."""
        source = f"{self.volume.archive}{self.selected!a}"
        folders = None
        # What an application has made of it may be no tree of folders any more.
        with suppress(OSError):
            folders = self.extraction.recover() if self.staging.reopen(source) else None
        with self.removed_if_full():
            if folders is not None:
                self.extraction.extract(folders)
            else:
                self.begin()
                self.staging.note_source(source)
            yield folders is not None
            self.staging.complete(self.volume.archive)

    def begin(self) -> None:
        self.staging.create()
        self.volume.write_entries(self.selected, self.staging.notes / "entries", Tally(f"listing {self.label}").add)
        first = next(self.extraction.entries(), None)
        if first and first.path == "" and first.mode[0] != "d":
            self.staging.remove()
            raise Failure(
                f"this backup has none of the files of {self.label}, since an earlier version of Croft has stored only the "
                "symbolic link to them. Nothing was changed; restore the other volumes one by one, by their names"
            )

    def unpack_all(self) -> int:
        """Returns the MiB that all of it needs."""
        extraction = self.extraction
        with self.filling() as is_continued:
            whole = Tally.of(extraction.entries())
            if is_continued or self.volume.companions or any(one.is_broken for one in extraction.entries()):
                self.extract(list(filter(extraction.lacks, extraction.entries())))
            else:
                self.require_space(mebibytes(whole))
                extraction.extract_tree(self.selected, whole)
        return mebibytes(whole)

    def unpack_differences(self, data: str, is_nfs: bool, by_content: bool) -> None:
        with self.filling():
            self.catch_up(data, is_nfs, by_content)

    def catch_up(self, data: str, is_nfs: bool, by_content: bool) -> None:
        """Needs Borg only for what has changed since the last time. `by_content` trusts no time of a file."""
        meter, lacks = Meter(f"comparing {self.label}"), self.extraction.lacks
        differences = compare(self.extraction.entries(), data, is_nfs, by_content, meter)
        meter.show()
        doubtful = {one.path: ctime for one, ctime in differences.doubtful if lacks(one)}
        same = self.with_same_content(doubtful, data, by_content)
        rights = [one for one, _ in differences.doubtful if one.path in same and differs_in_rights(one, data)]
        paths = {one.path for one in differences.changed} | (doubtful.keys() - same)
        wanted = [one for one in self.extraction.entries() if one.path in paths and lacks(one)] if paths else []
        # So a new upload, which changes the time of its folder, needs no extraction during the stop.
        folders = {
            one.path: one
            for one in wanted
            if one.mode[0] == "d" and all(is_folder(data + path) for path in [*ancestors(one.path), one.path])
        }
        self.extract([one for one in wanted if one.path not in folders])
        spared, damaged = self.extraction.spare_damaged(), self.extraction.damaged
        damaged |= {one.path for one in differences.links if one.source in damaged}
        changes = {
            "added": [path for path in differences.added if path not in spared],
            "rights": [*rights, *folders.values()],
            "links": [[one.path, one.source] for one in differences.links if one.path not in damaged],
        }
        (self.staging.notes / "changes").write_text(json.dumps(changes))

    def seal(self, is_whole: bool) -> None:
        """Unless the application has changed or removed a file while Borg wrote the others."""
        extraction = self.extraction
        if self.staging.is_exposed and not any(
            extraction.is_unfinished(one) or (is_whole and extraction.lacks(one)) for one in extraction.entries()
        ):
            self.staging.seal()

    def with_same_content(self, ctimes: dict[str, int], data: str, by_content: bool) -> set[str]:
        """Which of these files have the archive's content."""
        note, meter = self.staging.notes / "verified", Meter(f"verifying {self.label}")
        # The ctime at which each of these files had it.
        known: dict[str, int] = json.loads(read_note(note) or "{}")
        same = {path for path, ctime in ctimes.items() if known.get(path) == ctime}
        trusted_until = time.time_ns() - (RECENT_SECONDS * 10**9 if by_content else 0)

        def verify(line: str) -> None:
            digest, size, path = line.split(" ", 2)
            path = self.volume.path_in(path)
            with suppress(OSError):
                if digest == sha256_of(data + path):
                    same.add(path)
            meter.update(meter.files + 1, meter.bytes + int(size))

        if unknown := ctimes.keys() - same:
            options = self.volume.select(self.staging.notes / "patterns", unknown)
            # The rest counts as different, and its extraction finds the damaged file.
            with suppress(RepositoryDamaged):
                self.volume.each([*options, "--format", "{sha256} {size} {bpath!a}{NL}"], verify)
            note.write_text(json.dumps({path: ctimes[path] for path in same if ctimes[path] < trusted_until}))
        return same

    def extract(self, wanted: list[Entry]) -> None:
        if wanted:
            self.require_space(mebibytes(Tally.of(wanted)))
            self.extraction.extract(wanted)

    def require_space(self, needed: int) -> None:
        """In MiB."""
        folder = str(self.staging.folder.parent)
        free = int(self.volume.borg.runner.script("measuring the free space", self.free_mebibytes, folder))
        if needed > free:
            raise DiskFull(
                f"the backup needs {needed} MiB beside the present data, and {folder} has {free} MiB free; make room, and run this again"
            )


def mebibytes(tally: Tally) -> int:
    return tally.on_disk // 2**20 + 1


def differs_in_rights(entry: Entry, data: str) -> bool:
    """Or in its time. False for a file that has vanished meanwhile, which the next comparison finds."""
    with suppress(FileNotFoundError):
        found = os.lstat(data + entry.path)
        return not (same_rights(entry, found) and same_time(entry.mtime, found.st_mtime))
    return False
