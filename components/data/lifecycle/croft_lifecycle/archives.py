"""The Borg archives of one release.

release@wiki@TIME                  a backup, whose comment names its other parts
release@wiki@TIME@TIME             one that was dated in the future, with its corrected time
release@wiki@TIME@upgrade          the newest of these is what a rollback restores, and is not pruned
release@wiki@TIME@kept             the last one with a volume that the release has lost, which is never pruned
release@wiki_VOLUME@TIME@ID        a part of the backup of that time in the repository with that ID
release@wiki__incomplete@TIME@ID   an empty part, whose comment names the volumes that could not be read whole
release@wiki__unclean@TIME@ID      an empty part, if the backup is not clean for another reason
release@wiki__shrunk@TIME@ID       an empty part, whose comment has the sizes, until somebody accepts them
release@_wiki@NAME                 a draft, which no restore takes. The next attempt need not store its data again.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from urllib.parse import quote, unquote

from .errors import Failure
from .repositories import Repositories
from .settings import read_note

UPGRADE_SUFFIX = "@upgrade"


class Archives:
    def __init__(self, release: str, repositories: Repositories) -> None:
        self.release, self.repositories, self.settings = release, repositories, repositories.settings
        self.main = repositories.main
        self.borg = self.main.copier.borg
        self.series, self.drafts = f"release@{release}@", f"release@_{release}@"
        self.sizes = self.settings.files["sizes"] / f"release@{release}"
        self.expected = ""

    def backups(self) -> list[str]:
        return [name for name in self.main.archives if name.startswith(self.series)]

    def times(self) -> list[str]:
        return [name.split("@")[2] for name in self.backups()]

    def part_name(self, key: str, time: str) -> str:
        return f"release@{self.release}_{key}@{time}@{self.main.id[:8]}"

    def rename(self, archive: str, name: str) -> None:
        self.borg.run("rename", self.borg.location(archive), name)
        self.main.archives[self.main.archives.index(archive)] = name

    def begin(self, volumes: Collection[str]) -> None:
        previous = next(reversed(self.backups()), "")
        self.expected = self.expected_after(previous) if previous else self.noted_sizes()
        lost = sorted(set(self.expected.split()[::3]) - set(map(self.size_key, volumes)))
        if lost and previous.endswith(("Z", UPGRADE_SUFFIX)):
            self.rename(previous, f"{previous}@kept")
            print(f"{previous} is the last backup of {lost[0]}, and is kept until you delete it.")

    def noted_sizes(self) -> str:
        """Empty if a power cut has damaged the note."""
        note = read_note(self.sizes)
        return note if re.fullmatch(r"(\S+ \d+ \d+\n)*", f"{note}\n") else ""

    def expected_after(self, previous: str) -> str:
        """The note only saves the measuring."""
        mark = self.part_name("_shrunk", previous.split("@")[2])
        if mark in self.main.archives:
            return self.main.copier.info(mark)[1]
        return self.noted_sizes() or self.size_lines(self.measure_whole(previous))

    def has_shrunk(self) -> bool:
        return any(int(size) < int(expected) for _, size, expected in map(str.split, self.noted_sizes().splitlines()))

    def mark(self, kind: str, time: str, comment: str) -> None:
        """The main archive's comment is older than this, and slow to list. For components/data/backups/live/archive-comment.ts."""
        self.main.copier.create(
            self.part_name(f"_{kind}", time), "/", [], [], "", comment, is_quiesced=False, writable=[]
        )

    def measure_whole(self, backup: str) -> dict[str, int]:
        """The bytes of each volume of a backup. A part that cannot be read any more counts as empty."""
        sizes = dict(self.measure(backup))
        repositories = {one.host: one for one in self.repositories.all()}
        _, comment = self.main.copier.info(backup)
        for volume, owner, archive in re.findall(r"^part (\S+) \w+ (\S+) (\S+) ", comment, re.MULTILINE):
            sizes[unquote(volume)] = 0
            with suppress(Failure, KeyError):
                sizes[unquote(volume)], _ = repositories[owner].copier.info(archive)
        return sizes

    def measure(self, archive: str) -> dict[str, int]:
        """The bytes of each volume in a main archive."""
        sums: Counter[str] = Counter()

        def add(line: str) -> None:
            if match := re.match(r"(\d+) ([a-z0-9.-]+)/data(/|$)", line):
                sums[match[2]] += int(match[1])

        self.borg.run("list", "--format", "{size} {path}{NL}", self.borg.location(archive), on_line=add)
        return sums

    def size_key(self, volume: str) -> str:
        return quote(volume) if volume.startswith("/") else f"{self.settings.releases[self.release].namespace}/{volume}"

    def size_lines(self, sizes: Mapping[str, int]) -> str:
        """In the format of components/data/backups/live/sizes.sh."""
        return "\n".join(f"{self.size_key(volume)} {size} {size}" for volume, size in sorted(sizes.items()))

    def note_sizes(self, sizes: Mapping[str, int]) -> None:
        expected = "" if "shrinking-backups" in self.settings.releases[self.release].allow else self.expected
        script = self.settings.scripts["note_sizes"]
        self.borg.runner.script("recording the sizes", script, self.sizes.name, expected, self.size_lines(sizes))

    def tidy(self) -> None:
        """After a complete backup. The parts of a pruned one go with the next."""
        for name in [name for name in self.backups() if f"Z{UPGRADE_SUFFIX}" in name][:-1]:
            self.rename(name, name.replace(f"Z{UPGRADE_SUFFIX}", "Z"))
        part, times = re.compile(self.part_name("[^@]+", "([^@]+)")), self.times()

        def is_unused(name: str) -> bool:
            match = part.match(name)
            return match[1] not in times if match else name.startswith(self.drafts)

        for repository in self.repositories.all():
            repository.copier.delete(list(filter(is_unused, repository.archives)))

    def prune(self) -> None:
        if self.has_shrunk():
            print(f"A volume of {self.release} has less than half of its former size, so no older backup is removed.")
            return
        keep = [f"--keep-{period}={count}" for period, count in self.settings.keep.items()]
        # A backup by hand, made after the damage, must not replace last night's.
        self.borg.run("prune", "--glob-archives", f"{self.series}*Z", "--keep-within=2d", *keep, self.borg.repository)
