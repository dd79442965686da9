"""python3 confine.py FOLDER COMMAND...: runs a command for which the kernel follows no symbolic link in the folder.

An application can replace anything in its volume with a link, also between a check and a write. This file imports nothing of
its package, so that it runs on its own. See mount_setattr(2), which needs Linux 5.14 for this.
"""

import ctypes
import os
import struct
import sys

CLONE_NEWNS = 0x20000
MS_BIND, MS_REC, MS_SLAVE = 0x1000, 0x4000, 0x80000
# The same on all architectures. Ubuntu 22.04's C library has no function for it.
SYS_MOUNT_SETATTR = 442
AT_FDCWD, AT_RECURSIVE = -100, 0x8000
MOUNT_ATTR_NODEV, MOUNT_ATTR_NOSYMFOLLOW = 0x4, 0x200000


def confine(folder: str) -> None:
    """For this process and its children, in a mount namespace of their own. Only root has rights that a link could borrow."""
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


if __name__ == "__main__":
    try:
        confine(sys.argv[1])
        os.execvp(sys.argv[2], sys.argv[2:])
    except OSError as error:
        sys.exit(str(error))
