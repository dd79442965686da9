"""The entries of a volume in an archive. They are kept in a file, since a million of them would not fit a small host's memory."""

from __future__ import annotations

import ast
import gzip
import json
import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import NamedTuple

from .borg import Borg

# Borg prints local times, so its environment has TZ=UTC. Only a Python literal keeps a name that is not UTF-8.
FORMAT = "{mode}\t{size}\t{uid}\t{gid}\t{isomtime}\t{isoctime}\t{bpath!a}\t{source!a}\t{health}{NL}"

# The files beside an SQLite database that are a part of it. See "Temporary Files Used By SQLite" in its documentation.
SQLITE_SUFFIXES = ("-wal", "-shm", "-journal")


class Entry(NamedTuple):
    # As `ls -l` prints it, but with "h" for a further hard link.
    mode: str
    size: int
    uid: int
    gid: int
    mtime: float
    ctime: float
    # Below the volume, with a leading slash. Empty for the volume itself.
    path: str
    # The path of the first hard link, if this is a further one and that is in the selection too.
    source: str | None
    # Whether `borg check --repair` has replaced some of its data by zeros.
    is_broken: bool


def seconds(text: str) -> float:
    return datetime.fromisoformat(text).replace(tzinfo=timezone.utc).timestamp()


def ancestors(path: str) -> list[str]:
    return [path[:at] for at, character in enumerate(path) if character == "/"]


def database_of(path: str) -> str | None:
    """The SQLite database whose journal a file of this name would be."""
    return next((path[: -len(suffix)] for suffix in SQLITE_SUFFIXES if path.endswith(suffix)), None)


def read_entries(file: Path) -> Iterator[Entry]:
    with gzip.open(file, "rt") as lines:
        for line in lines:
            yield Entry(*json.loads(line))


@dataclass(frozen=True)
class ArchivedVolume:
    borg: Borg
    archive: str
    # Its path in the archive.
    root: str
    # The paths of the files that go with a selected file, if the archive has them.
    companions: tuple[str, ...]

    def path_in(self, literal: str) -> str:
        return str(ast.literal_eval(literal) if "\\" in literal else literal[1:-1])[len(self.root) :]

    def each(self, arguments: list[str], take: Callable[[str], None]) -> None:
        self.borg.run("list", self.borg.location(self.archive), *arguments, on_line=take)

    def each_entry(self, selected: str, take: Callable[[Entry], None]) -> None:
        """Depth first, as Borg has read them."""

        def parse(line: str) -> None:
            mode, size, uid, gid, mtime, ctime, path, link, health = line.split("\t")
            path, source = self.path_in(path), ast.literal_eval(link) if mode[0] == "h" else ""
            # Borg prints a question mark for each byte of a source that is not UTF-8.
            is_near = source.startswith(f"{self.root}{selected}/") and "?" not in source
            source = source[len(self.root) :] if is_near else None
            if mode[0] != "d" or path not in self.companions:
                numbers = (int(size), int(uid), int(gid), seconds(mtime), seconds(ctime))
                take(Entry(mode, *numbers, path, source, health == "broken"))

        patterns = [f"pp:{self.root}{selected}", *(f"pf:{self.root}{path}" for path in self.companions)]
        self.each([*patterns, "--format", FORMAT], parse)

    def write_entries(self, selected: str, file: Path, on_entry: Callable[[Entry], None]) -> None:
        with gzip.open(file, "wt", compresslevel=1) as lines:

            def write(entry: Entry) -> None:
                lines.write(json.dumps(entry) + "\n")
                on_entry(entry)

            self.each_entry(selected, write)

    def select(self, file: Path, paths: Iterable[str], tree: str | None = None) -> list[str]:
        """Borg's options for exactly these entries, and for all of `tree`."""

        def pattern(path: str, style: str, end: str) -> str:
            path = self.root + path
            if path.isprintable() and path == path.strip():
                return f"+ {style}:{path}\n"
            # A line of this file cannot have such a name.
            return "+ re:^" + re.sub("[^A-Za-z0-9/]", lambda one: f"\\U{ord(one[0]):08x}", path) + f"{end}\n"

        with file.open("w") as lines:
            lines.writelines(pattern(path, "pf", r"\Z") for path in paths)
            lines.write(("" if tree is None else pattern(tree, "pp", r"(/|\Z)")) + "- re:^\n")
        return ["--patterns-from", str(file)]
