"""Extracts a volume, a part of it, or what differs in it, into PARENT/restoring/data. The file `archive` there marks it complete."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from .differences import compare, is_folder, same_rights
from .errors import Failure
from .listing import ArchivedVolume, Entry, ancestors, read_entries
from .progress import Meter
from .settings import read_note

BLOCK = 4096


class Tally(Meter):
    on_disk = 0

    def add(self, entry: Entry) -> None:
        self.on_disk += -(-entry.size // BLOCK) * BLOCK
        self.update(self.files + (entry.mode[0] != "d"), self.bytes + entry.size)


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
    staging: Path
    # Shell text that prints the free MiB of its argument.
    free_mebibytes: str

    @contextmanager
    def removed_on_failure(self) -> Iterator[None]:
        """The release must not be left with a full disk."""
        try:
            yield
        except BaseException:
            shutil.rmtree(self.staging, ignore_errors=True)
            raise

    @contextmanager
    def filling(self) -> Iterator[None]:
        if self.staging.exists():
            shutil.rmtree(self.staging)
        with self.removed_on_failure():
            self.staging.mkdir(0o700)
            yield
            (self.staging / "archive").write_text(f"{self.volume.archive}\n")

    def unpack_all(self) -> int:
        """Returns the MiB that it needs. What an interrupted command has unpacked whole is used again."""
        note, data = self.staging / "complete", self.staging / "data"
        mebibytes, _, what = read_note(note).partition(" ")
        if what == self.volume.archive + self.selected and data.is_dir():
            return int(mebibytes)
        tally = Tally(f"listing {self.label}")
        with self.filling():
            self.volume.each_entry(self.selected, tally.add)
            needed = self.require_space(tally)
            self.extract(self.volume.select(self.staging / "patterns", ancestors(self.selected), self.selected), tally)
        note.write_text(f"{needed} {self.volume.archive}{self.selected}")
        return needed

    def unpack_differences(self, data: str, is_nfs: bool) -> None:
        with self.filling():
            self.volume.write_entries(self.selected, self.staging / "entries", Tally(f"listing {self.label}").add)
            self.catch_up(data, is_nfs)

    def catch_up(self, data: str, is_nfs: bool) -> None:
        """Needs Borg only for what has changed since the last time. Writes the file `changes` for merge.py."""
        data, meter = os.path.realpath(data), Meter(f"comparing {self.label}")
        differences = compare(read_entries(self.staging / "entries"), data, is_nfs, meter)
        meter.show()
        staged, verified = f"{self.staging}/data", self.staging / "verified"
        # The ctime at which each of these files had the archive's content.
        same: dict[str, int] = json.loads(read_note(verified) or "{}")
        doubtful = [(one, ctime) for one, ctime in differences.doubtful if not os.path.lexists(staged + one.path)]
        if unknown := {one.path: ctime for one, ctime in doubtful if same.get(one.path) != ctime}:
            same.update(self.with_same_content(unknown, data))
            verified.write_text(json.dumps(same))
        wanted = [one for one in differences.changed if not os.path.lexists(staged + one.path)]
        rights = []
        for one, ctime in doubtful:
            if same.get(one.path) != ctime:
                wanted.append(one)
            elif os.path.lexists(data + one.path) and not same_rights(one, os.lstat(data + one.path)):
                rights.append(one)
        # So a new upload, which changes the time of its folder, needs no extraction during the stop.
        folders = {one.path: one for one in wanted if one.mode[0] == "d" and is_folder(data + one.path)}
        linked = {path for path in folders if not all(is_folder(data + one) for one in ancestors(path))}
        rights += [one for path, one in folders.items() if path not in linked]
        if wanted := [one for one in wanted if one.path not in folders or one.path in linked]:
            tally = Tally(self.label)
            for one in wanted:
                tally.add(one)
            self.require_space(tally)
            paths = {path for one in wanted for path in [*ancestors(one.path), one.path]}
            self.extract(self.volume.select(self.staging / "patterns", paths), tally)
            # Borg does not report a pattern that matches nothing.
            for one in wanted:
                if not os.path.lexists(staged + one.path):
                    raise Failure(f"Borg has not extracted {one.path!a}; restore {self.label} with --to instead")
        (self.staging / "changes").write_text(json.dumps({"added": differences.added, "rights": rights}))

    def with_same_content(self, ctimes: dict[str, int], data: str) -> dict[str, int]:
        same, meter = {}, Meter(f"verifying {self.label}")

        def verify(line: str) -> None:
            digest, size, path = line.split(" ", 2)
            path = self.volume.path_in(path)
            with suppress(OSError):
                if digest == sha256_of(data + path):
                    same[path] = ctimes[path]
            meter.update(meter.files + 1, meter.bytes + int(size))

        options = self.volume.select(self.staging / "patterns", ctimes)
        self.volume.each([*options, "--format", "{sha256} {size} {bpath!a}{NL}"], verify)
        return same

    def require_space(self, tally: Tally) -> int:
        needed, folder = tally.on_disk // 2**20 + 1, str(self.staging.parent)
        free = int(self.volume.borg.runner.script("measuring the free space", self.free_mebibytes, folder))
        if needed > free:
            raise Failure(
                f"the backup needs {needed} MiB beside the present data, and {folder} has {free} MiB free; make room, and run this again"
            )
        return needed

    def extract(self, selection: list[str], tally: Tally) -> None:
        borg, root, meter = self.volume.borg, self.volume.root, Meter(self.label)

        def on_event(event: dict[str, Any]) -> None:
            if event.get("name") == "borg.output.list":
                meter.update(min(meter.files + 1, tally.files), meter.bytes)
            elif event.get("msgid") == "extract" and "current" in event:
                meter.update(meter.files, event["current"])

        # Borg cannot extract the folder of a `path` under another name.
        folder, data = self.staging / "extracted", self.staging / "data"
        extracted = folder / os.path.basename(root)
        folder.mkdir(exist_ok=True)
        if data.exists():
            data.rename(extracted)
        # Numeric IDs, since the users are those of containers.
        options = ["--numeric-ids", "--sparse", "--list", "--progress", f"--strip-components={root.count('/')}"]
        borg.run(
            "extract", *options, *selection, borg.location(self.volume.archive), folder=str(folder), on_event=on_event
        )
        extracted.rename(data)
        borg.runner.output("flushing the files", "sync", "-f", str(self.staging))
        meter.files, meter.bytes = tally.files, tally.bytes
        meter.show()
