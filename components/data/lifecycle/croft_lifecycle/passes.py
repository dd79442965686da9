"""Borg's passes over the parts of one backup."""

from __future__ import annotations

import time
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime, timezone
from urllib.parse import quote

from .archives import Archives
from .errors import Failure
from .progress import Meter
from .sources import Part


def now() -> str:
    return datetime.now(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")


class Passes:
    def __init__(self, parts: list[Part], archives: Archives) -> None:
        self.parts, self.archives = parts, archives
        self.sizes: dict[str, int] = {}
        self.began: dict[str, int] = {}
        # How long the last pass over each part took.
        self.seconds: dict[str, float] = {}
        self.time = self.main_name = ""
        # For each volume of which the backup lacks a file, the first warning.
        self.unreadable: dict[str, str] = {}

    def new_parts(self) -> list[Part]:
        """Those that no backup has yet."""
        archives = self.archives

        def has(part: Part, time: str) -> bool:
            return not part.key or archives.part_name(part.key, time) in part.repository.archives

        return [part for part in self.parts if not any(has(part, time) for time in archives.times())]

    def draft(self, parts: Iterable[Part]) -> None:
        """Stores most of the data beforehand. The databases come last, so that little changes until the last pass."""
        for part in sorted(parts, key=lambda one: one.needs_quiescing):
            if part.volumes:
                self.began[part.key] = int(time.time())
                self.create(part, f"{self.archives.drafts}running@{now()}", "", is_quiesced=False)

    def begin_final(self, suffix: str | None) -> None:
        """With a suffix, the main archive gets its final name at once, and so must be created last."""
        self.time = now()
        draft = f"{self.archives.drafts}still@{self.time}"
        self.main_name = draft if suffix is None else self.archives.series + self.time + suffix

    def final(self, parts: Iterable[Part], comment: list[str], is_quiesced: bool) -> None:
        for part in parts:
            if is_quiesced and part.still:
                part.repository.copier.mark_recent(
                    [f"{part.folder}/{one}" for one in part.still], self.began[part.key], part.writable
                )
            text = "" if part.key else "\n".join([*comment, *map(self.describe, self.parts[:-1])])
            if warning := self.create(part, self.name_of(part), text, is_quiesced):
                self.unreadable.update(dict.fromkeys(part.volumes, warning))

    def name_of(self, part: Part) -> str:
        return self.archives.part_name(part.key, self.time) if part.key else self.main_name

    def describe(self, part: Part) -> str:
        """For components/data/backups/live/archive-comment.ts. To a restore, `paused` is the same as `stopped`.

        It replaces such a volume whole, which must not happen to one with folders that the backup has left out.
        """
        mode = "stopped" if part.needs_quiescing and not part.excluded else "live"
        return (
            f"part {quote(part.volumes[0])} {mode} {part.repository.host} {self.name_of(part)} {quote(part.paths[0])}"
        )

    def cache_of(self, part: Part) -> str:
        """Borg loads and saves a files cache whole, so the one that is used during the stop has never seen a library."""
        release = self.archives.release
        return release if len(self.parts) == 1 else f"{release}_{part.key}"

    def create(self, part: Part, name: str, comment: str, is_quiesced: bool) -> str:
        meter = self.archives.repositories.meter = Meter(", ".join(part.volumes))
        changing = [path for path in part.paths if not (is_quiesced and path in part.still)]
        copier, began = part.repository.copier, time.monotonic()
        created = copier.create(
            name,
            part.folder,
            part.paths,
            changing,
            self.cache_of(part),
            comment,
            is_quiesced,
            part.writable,
            part.excluded,
        )
        self.seconds[part.key] = time.monotonic() - began
        part.repository.archives.append(name)
        if part.volumes and not is_quiesced:
            meter.files, meter.bytes = created["files"], created["bytes"]
            meter.show()
            is_alone = len(part.volumes) == 1
            self.sizes.update({part.volumes[0]: created["bytes"]} if is_alone else self.archives.measure(name))
        return created["unreadable"]

    def expected_seconds(self) -> float:
        return sum(self.seconds.get(part.key, 0) for part in self.parts if part.needs_quiescing)

    def publish(self, problem: str | None) -> None:
        archives = self.archives
        if self.unreadable:
            lines = (f"{quote(volume)} {warning}" for volume, warning in self.unreadable.items())
            archives.mark("incomplete", self.time, "\n".join(lines))
        elif problem:
            archives.mark("unclean", self.time, problem)
        archives.note_sizes(self.sizes)
        if archives.has_shrunk():
            archives.mark("shrunk", self.time, archives.noted_sizes())
        if self.main_name.startswith(archives.drafts):
            archives.rename(self.main_name, archives.series + self.time)

    def withdraw(self) -> None:
        """Deletes a main archive that has its final name, and has turned out to be inconsistent. It need not exist."""
        if self.main_name.startswith(self.archives.series):
            with suppress(Failure):
                self.archives.main.copier.delete([self.main_name])
