"""Reads what is on the disk at $disk from the disk itself: its first 4 KiB and the kernel's view of it.

Prints JSON: {"real": "/dev/sda", "holds": "", "osd": uuid, "fsid": uuid}.

A BlueStore disk begins with a line of text and a line with its uuid. Then comes Ceph's encoding of a map of strings:
keys and values in turn, each after its length in four bytes, little-endian.

See https://docs.ceph.com/en/reef/rados/configuration/bluestore-config-ref/ and bluestore_bdev_label_t.
"""
import json
import os
import struct
import sys


def leave(**found):
    print(json.dumps(found))
    sys.exit(0)


def output(*command):
    # Costs more than all the rest, and a disk that Ceph has already does without.
    import subprocess

    return subprocess.run(command, capture_output=True, text=True).stdout


def after(head, name):
    key = struct.pack("<I", len(name)) + name
    at = head.find(key)
    if at < 0:
        return ""
    at += len(key)
    length = struct.unpack("<I", head[at : at + 4])[0]
    return head[at + 4 : at + 4 + length].decode("ascii", "replace")


def uses(real):
    name = os.path.basename(real)
    folder = "/sys/class/block/%s" % name
    parts = [n for n in os.listdir("/sys/class/block") if n != name and os.path.exists("%s/%s" % (folder, n))]
    users = os.listdir(folder + "/holders") if os.path.isdir(folder + "/holders") else []
    marks = output("wipefs", "--noheadings", "--output", "TYPE", real).split()
    with open("/proc/mounts") as mounts:
        mounted = [fields[1] for fields in map(str.split, mounts) if fields[0] == real]
    findings = [
        ("partitions", sorted(parts)),
        ("in use by", users),
        ("signatures", marks),
        ("mounted at", mounted),
    ]
    return ", ".join(" ".join([what, *names]) for what, names in findings if names)


def freeing(real):
    # What uses the disk keeps it from being emptied: first what is mounted, then volumes of LVM, from the top down.
    tree = output("lsblk", "--noheadings", "--raw", "--output", "TYPE,NAME,MOUNTPOINT", real)
    rows = [line.split() for line in reversed(tree.splitlines())]
    free = ["umount " + row[2] for row in rows if row[2:] and row[2].startswith("/")]
    free += ["dmsetup remove " + row[1] for row in rows if row[0] == "lvm"]
    return " && ".join([*free, "wipefs --all " + real])


path = os.environ["disk"]
if not os.path.exists(path):
    leave(holds="missing")
real = os.path.realpath(path)
try:
    with open(real, "rb") as disk:
        head = disk.read(4096)
except OSError as error:
    leave(real=real, holds="unreadable", error=error.strerror)
if head.startswith(b"bluestore block device"):
    leave(real=real, holds="bluestore", osd=head.split(b"\n")[1].decode(), fsid=after(head, b"ceph_fsid"))
leave(real=real, holds=uses(real), free=freeing(real))
