"""python3 confine.py REQUEST COMMAND...: runs a command that follows no symbolic link which an application can have made.

REQUEST has the arguments of `confine` as a JSON object. An application can replace anything in its volume with a link, also between
a check and a write, so the kernel enforces this. This file imports nothing of its package, so that it runs on its own.
"""

import ctypes
import glob
import json
import os
import re
import signal
import struct
import sys
from collections.abc import Collection

CLONE_NEWNS = 0x20000
MS_BIND, MS_REC, MS_SLAVE = 0x1000, 0x4000, 0x80000
# The same on all architectures. Ubuntu 22.04's C library has no function for it.
SYS_MOUNT_SETATTR = 442
AT_FDCWD, AT_RECURSIVE = -100, 0x8000
MOUNT_ATTR_NODEV, MOUNT_ATTR_NOSYMFOLLOW = 0x4, 0x200000

# As in path_resolution(7).
MAX_LINKS = 40
# Whoever can write to one of these is root already, and no command runs without their links.
SYSTEM_FOLDERS = {"/", "/etc", "/usr"}
# A writable folder with this ending stands for all claims in a directory.
ALL_CLAIMS = "/*/*/data"
REMOTE_TYPE = re.compile(r"nfs|ceph|cifs|smb|fuse\.|autofs")


def is_within(path: str, folder: str) -> bool:
    return f"{path}/".startswith(f"{folder.rstrip('/')}/")


def outermost(folders: Collection[str]) -> set[str]:
    return {inner for inner in folders if not any(outer != inner and is_within(inner, outer) for outer in folders)}


def mounts() -> list[tuple[str, str]]:
    """The mount points, each with its type. See proc_mounts(5)."""
    with open("/proc/self/mounts", "rb") as table:
        rows = [line.split(b" ") for line in table]
    return [
        (os.fsdecode(re.sub(rb"\\(\d{3})", lambda code: bytes([int(code[1], 8)]), point)), os.fsdecode(kind))
        for _, point, kind, *_ in rows
    ]


class Lookup:
    """Where a path leads, and by way of which places. Its last name is followed only before a slash."""

    def __init__(self, path: str) -> None:
        self.end = "/"
        self.places: list[str] = []
        self.links: list[str] = []
        names = path.split("/")
        while names and len(self.links) <= MAX_LINKS:
            place = os.path.normpath(os.path.join(self.end, names.pop(0)))
            self.places.append(place)
            if names and os.path.islink(place):
                self.links.append(place)
                names[:0] = os.path.join(self.end, os.readlink(place)).split("/")
                self.end = "/"
            else:
                self.end = place

    def touches(self, folder: str) -> bool:
        return folder in self.places or is_within(folder, self.end)


def folders_on_way(lookup: Lookup, writable: list[str]) -> set[str]:
    """The real paths of the outermost writable folders that a path passes or contains."""
    # A server that is down must block only the work on its own files.
    unrelated = [point for point, kind in mounts() if REMOTE_TYPE.match(kind) and not lookup.touches(point)]
    real: set[str] = set()
    for folder in outermost(set(writable) - SYSTEM_FOLDERS):
        if not any(is_within(folder, point) for point in unrelated):
            real.update(map(os.path.realpath, glob.glob(folder) if folder.endswith(ALL_CLAIMS) else [folder]))
    found = outermost({folder for folder in real if lookup.touches(folder) and os.path.isdir(folder)})
    # A hard link cannot cross two mounts.
    if len(found) > 1 and lookup.end not in SYSTEM_FOLDERS:
        return outermost({*found, lookup.end})
    return found


def confine(paths: list[str], writable: list[str], may_refuse: bool = True) -> list[str]:
    """Turns off the links in the writable folders that these paths pass or contain. Returns their real paths.

    Without `may_refuse`, a path behind such a link is merely unreadable.
    """
    lookups = [Lookup(path) for path in paths]
    folders = outermost({folder for lookup in lookups for folder in folders_on_way(lookup, writable)})
    for link in (link for lookup in lookups for link in lookup.links if may_refuse):
        for folder in (folder for folder in folders if is_within(link, folder)):
            raise OSError(
                f"{link} is a symbolic link in {folder}, where an application can write, so it is not followed; "
                "replace it with a folder, or with a bind mount if you have made it yourself"
            )
    for folder in folders:
        mount_without_links(folder)
    return [lookup.end for lookup in lookups]


def mount_without_links(folder: str) -> None:
    """For this process and its children. Only root has rights that a link could borrow. See mount_setattr(2)."""
    if os.geteuid() != 0:
        return
    libc, path, long = ctypes.CDLL(None, use_errno=True), os.fsencode(folder), ctypes.c_long
    attributes = struct.pack("4Q", MOUNT_ATTR_NOSYMFOLLOW | MOUNT_ATTR_NODEV, 0, 0, 0)
    if (
        libc.unshare(CLONE_NEWNS)
        or libc.mount(None, b"/", None, long(MS_REC | MS_SLAVE), None)
        or libc.mount(path, path, None, long(MS_BIND | MS_REC), None)
        or libc.syscall(long(SYS_MOUNT_SETATTR), AT_FDCWD, path, AT_RECURSIVE, attributes, long(len(attributes)))
    ):
        reason = os.strerror(ctypes.get_errno())
        raise OSError(f"mounting {folder} with nosymfollow, which needs Linux 5.14 or newer, has failed: {reason}")


# Read at once, since remote.py removes the package after its import.
if __name__ != "__main__":
    with open(__file__) as own_file:
        SOURCE = own_file.read()


def command_prefix(paths: list[str], writable: list[str]) -> list[str]:
    """Runs the command after it under `confine`."""
    return ["python3", "-ISc", SOURCE, json.dumps({"paths": paths, "writable": writable})] if writable else []


if __name__ == "__main__":
    try:
        confine(**json.loads(sys.argv[1]))
        # Python ignores it, and the command would inherit that.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        os.execvp(sys.argv[2], sys.argv[2:])
    except OSError as error:
        sys.exit(str(error))
