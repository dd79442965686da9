"""Extracts entries of an archive into STAGING/data, past damaged files, and continues where an interrupted run has ended."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .differences import same_time, status_of
from .errors import Failure, RepositoryDamaged
from .listing import SQLITE_SUFFIXES, ArchivedVolume, Entry, ancestors, database_of, read_entries
from .progress import Meter
from .staging import Staging

BLOCK = 4096

# The file is complete. For example, no local disk takes the ACLs that Borg has read over NFS 4.
ABOUT_ATTRIBUTES = re.compile(r"when setting extended attribute|: attrs: |: acl_set")


class Tally(Meter):
    on_disk = 0

    def add(self, entry: Entry) -> None:
        self.on_disk += -(-entry.size // BLOCK) * BLOCK
        self.update(self.files + (entry.mode[0] != "d"), self.bytes + entry.size)

    @staticmethod
    def of(entries: Iterable[Entry]) -> Tally:
        tally = Tally("counting the files")
        for entry in entries:
            tally.add(entry)
        return tally


@dataclass
class Extraction:
    volume: ArchivedVolume
    label: str
    staging: Staging
    # The paths of the files that were needed, and that the repository cannot give. Nothing of them is in `data`.
    damaged: set[str] = field(default_factory=set)

    def entries(self) -> Iterator[Entry]:
        return read_entries(self.staging.notes / "entries")

    def staged(self, path: str) -> str:
        return f"{self.staging.folder}/data{path}"

    def lacks(self, entry: Entry) -> bool:
        return entry.path not in self.damaged and not os.path.lexists(self.staged(entry.path))

    def is_unfinished(self, entry: Entry) -> bool:
        """Borg sets the time of a file after its content."""
        found = status_of(self.staged(entry.path), is_nfs=False)
        if not found or not stat.S_ISREG(found.st_mode):
            return False
        return not same_time(entry.mtime, found.st_mtime) or (entry.mode[0] == "-" and entry.size != found.st_size)

    def recover(self) -> list[Entry]:
        """After Borg has ended early. Returns the folders that it has created, whose owners and times it sets last."""
        if status_of(str(self.workplace()), is_nfs=False):
            self.workplace().rename(self.staged(""))
        folders = []
        for entry in self.entries():
            if self.is_unfinished(entry):
                os.unlink(self.staged(entry.path))
            elif entry.mode[0] == "d" and not self.lacks(entry):
                folders.append(entry)
        return folders

    def extract_tree(self, selected: str, tally: Tally) -> None:
        """All entries at once, which needs no list of them. None may be known to be damaged."""
        try:
            self.run_borg(self.volume.select(self.staging.notes / "patterns", ancestors(selected), selected), tally)
        except RepositoryDamaged:
            self.extract([*self.recover(), *filter(self.lacks, self.entries())])

    def extract(self, wanted: list[Entry]) -> None:
        """`wanted` are in the archive's order, but for folders."""
        while wanted := self.without_damaged(wanted):
            paths = {path for one in self.with_links(wanted) for path in [*ancestors(one.path), one.path]}
            try:
                self.run_borg(self.volume.select(self.staging.notes / "patterns", paths), Tally.of(wanted))
            except RepositoryDamaged:
                # Borg ends at the first file that it cannot read.
                folders = self.recover()
                missing = list(filter(self.lacks, wanted))
                first = next((one for one in missing if one.mode[0] in "-h"), None)
                if first is None:
                    raise
                self.damaged.add(first.path)
                wanted = folders + missing
                continue
            # Borg does not report a pattern that matches nothing.
            absent = next(filter(self.lacks, wanted), None)
            if absent is not None:
                raise Failure(f"Borg has not extracted {absent.path!a}; restore {self.label} with --to instead")
            return

    def with_links(self, wanted: list[Entry]) -> list[Entry]:
        """Borg links only the files of one extraction to each other."""
        sources = {one.source for one in wanted if one.source is not None}
        return wanted + [one for one in (self.entries() if sources else []) if {one.path, one.source} & sources]

    def spare_damaged(self) -> set[str]:
        """Returns the paths that have to stay as they are: an SQLite database is damaged as a whole."""
        databases = {database_of(path) or path for path in self.damaged}
        spared = {database + suffix for database in databases for suffix in ("", *SQLITE_SUFFIXES)}
        for path in spared:
            if os.path.isfile(self.staged(path)):
                os.unlink(self.staged(path))
                self.damaged.add(path)
        return spared

    def without_damaged(self, entries: list[Entry]) -> list[Entry]:
        for entry in entries:
            if entry.is_broken or entry.source in self.damaged:
                self.damaged.add(entry.path)
        return [entry for entry in entries if entry.path not in self.damaged]

    def workplace(self) -> Path:
        """Borg cannot extract the folder of a `path` under another name."""
        return self.staging.folder / "extracted" / os.path.basename(self.volume.root)

    def run_borg(self, selection: list[str], tally: Tally) -> None:
        borg, meter = self.volume.borg, Meter(self.label)

        def on_event(event: dict[str, Any]) -> None:
            if event.get("name") == "borg.output.list":
                meter.update(min(meter.files + 1, tally.files), meter.bytes)
            elif event.get("msgid") == "extract" and "current" in event:
                meter.update(meter.files, event["current"])

        data, workplace = Path(self.staged("")), self.workplace()
        workplace.parent.mkdir(exist_ok=True)
        if data.exists():
            data.rename(workplace)
        # Numeric IDs, since the users are those of containers.
        strip = f"--strip-components={self.volume.root.count('/')}"
        options = ["--numeric-ids", "--sparse", "--list", "--progress", strip, *selection]
        borg.run(
            "extract",
            *options,
            borg.location(self.volume.archive),
            folder=str(workplace.parent),
            accepts=lambda warning: bool(ABOUT_ATTRIBUTES.search(warning)),
            on_event=on_event,
        )
        workplace.rename(data)
        borg.runner.output("flushing the files", "sync", "-f", str(self.staging.folder))
        meter.files, meter.bytes = tally.files, tally.bytes
        meter.show()
