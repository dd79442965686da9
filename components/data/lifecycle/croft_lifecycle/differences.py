"""How a folder differs from the entries of an archive. Nothing here changes it, and no symbolic link is followed."""

from __future__ import annotations

import os
import stat
from collections.abc import Iterable
from dataclasses import dataclass, field

from .copier import RESTORE_FOLDER
from .listing import Entry, ancestors
from .progress import Meter


@dataclass
class Differences:
    # Missing or different.
    changed: list[Entry] = field(default_factory=list)
    # Files whose content has to tell, such as those whose inode has changed by a chown or a move. With the present ctime.
    doubtful: list[tuple[Entry, int]] = field(default_factory=list)
    # What the archive lacks.
    added: list[str] = field(default_factory=list)
    # Further hard links. They are not compared, but linked to their source once that is restored.
    links: list[Entry] = field(default_factory=list)


def is_folder(path: str) -> bool:
    return os.path.isdir(path) and not os.path.islink(path)


def children(folder: str) -> set[str]:
    return set(os.listdir(folder)) - {RESTORE_FOLDER}


def same_time(one: float, other: float) -> bool:
    """Borg prints microseconds."""
    return abs(one - other) < 2e-6


def same_rights(entry: Entry, found: os.stat_result) -> bool:
    return (entry.mode[1:], entry.uid, entry.gid) == (stat.filemode(found.st_mode)[1:], found.st_uid, found.st_gid)


def status_of(path: str, is_nfs: bool) -> os.stat_result | None:
    try:
        found = os.lstat(path)
        if not (is_nfs and stat.S_ISREG(found.st_mode)):
            return found
        # An NFS client asks the server only when a file is opened.
        os.close(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK))
        return os.lstat(path)
    except (FileNotFoundError, NotADirectoryError):
        return None


def compare(entries: Iterable[Entry], data: str, is_nfs: bool, by_content: bool, meter: Meter) -> Differences:
    result = Differences()
    # The folders around the entry, each with the names that it has and the archive has not had so far.
    around: list[tuple[str, set[str]]] = []

    def leave() -> None:
        folder, names = around.pop()
        result.added += [f"{folder}/{name}" for name in names]

    for entry in entries:
        parent, _, name = entry.path.rpartition("/")
        while around and around[-1][0] != parent:
            leave()
        if around:
            exists = name in around[-1][1]
            around[-1][1].discard(name)
        else:
            exists = all(is_folder(data + one) for one in ancestors(entry.path))
        found = status_of(data + entry.path, is_nfs) if exists else None
        kind = entry.mode[0]
        if found and stat.filemode(found.st_mode)[0] != kind.replace("h", "-"):
            found = None
        if kind == "d":
            around.append((entry.path, children(data + entry.path) if found else set()))
        else:
            meter.update(meter.files + 1, meter.bytes + entry.size)
        if entry.source is not None:
            result.links.append(entry)
        elif by_content and found and kind == "-" and entry.size == found.st_size:
            result.doubtful.append((entry, found.st_ctime_ns))
        elif not found or not same_time(entry.mtime, found.st_mtime) or (kind == "-" and entry.size != found.st_size):
            result.changed.append(entry)
        elif not same_rights(entry, found) or (kind != "d" and not same_time(entry.ctime, found.st_ctime)):
            if kind == "-":
                result.doubtful.append((entry, found.st_ctime_ns))
            else:
                result.changed.append(entry)
    while around:
        leave()
    return result
