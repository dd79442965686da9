"""python3 freezer.py hold | resume: pauses the containers of some pods on this node, until it is told to resume them or its deadline.

It runs as a transient unit, whose ExecStopPost is `resume`, so nothing stays paused whatever becomes of the backup or of this process.
pause.py has the other end. This file imports nothing of its package, so that it runs on its own.

    stdin                                        stdout
    {"pods": [UID], "seconds": 12, "shared": []} ready
    pause                                        paused
    resume                                       resumed

Any other answer says why the pause does not count.
"""

from __future__ import annotations

import json
import os
import queue
import re
import stat
import subprocess
import sys
import threading
import time
from collections.abc import Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

CTR = ["ctr", "--namespace", "k8s.io", "tasks"]
BUNDLES = Path("/run/containerd/io.containerd.runtime.v2.task/k8s.io")
KUBELET_PODS = Path("/var/lib/kubelet/pods")
# The containers that `resume` has to look at.
PAUSED_LIST = Path(__file__).with_name("containers")
CTR_SECONDS = 10
# The only client of a shared filesystem with which a paused writer's data were shown to reach another host.
CEPH_FUSE = "fuse.ceph-fuse"


class Refusal(Exception):
    """Why there is no pause, or why it does not count."""


def ctr(*arguments: str) -> str:
    done = subprocess.run(
        [*CTR, *arguments], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=CTR_SECONDS
    )
    if done.returncode != 0:
        # Warnings come first.
        raise Refusal(done.stderr.strip().rpartition("\n")[2])
    return done.stdout


def for_each(action: str, containers: Collection[str]) -> None:
    with ThreadPoolExecutor(len(containers) or 1) as pool:
        list(pool.map(lambda container: ctr(action, container), containers))


def paused_containers() -> set[str]:
    return {row[0] for row in map(str.split, ctr("list").splitlines()) if row[-1].startswith("PAUS")}


def containers_of(pods: Collection[str]) -> list[str]:
    found = []
    for configuration in sorted(BUNDLES.glob("*/config.json")):
        # Another pod's container may end meanwhile.
        with suppress(FileNotFoundError):
            notes = json.loads(configuration.read_bytes()).get("annotations", {})
            if (
                notes.get("io.kubernetes.cri.sandbox-uid") in pods
                and notes.get("io.kubernetes.cri.container-type") == "container"
            ):
                found.append(configuration.parent.name)
    return found


def starts_of(pods: Collection[str]) -> set[Path]:
    """The kubelet creates a file for each start of a container, which outlasts one that crashes at once."""
    return {start for pod in pods for start in KUBELET_PODS.glob(f"{pod}/containers/*/*")}


def require_ceph_fuse(folders: Collection[str]) -> None:
    for folder in folders:
        command = ["findmnt", "--noheadings", "--output", "FSTYPE", "--target", folder]
        kind = subprocess.run(command, capture_output=True, text=True, timeout=CTR_SECONDS).stdout.split()[-1:]
        if kind != [CEPH_FUSE]:
            raise Refusal(f"another host reads {folder}, which is not mounted with ceph-fuse here")


def cached_files(pid: str) -> Iterator[str]:
    """The files that a process has mapped for writing, and those that it has open on the CephFS."""
    for row in map(bytes.split, Path(f"/proc/{pid}/maps").read_bytes().splitlines()):
        if re.fullmatch(rb".w.s", row[1]) and len(row) > 5 and row[5].startswith(b"/") and row[-1] != b"(deleted)":
            yield f"/proc/{pid}/map_files/" + "-".join(f"{int(end, 16):x}" for end in row[0].split(b"-"))
    table = Path(f"/proc/{pid}/mountinfo").read_text(errors="replace").splitlines()
    mounts = {row.split()[0] for row in table if f" - {CEPH_FUSE} " in row}
    for descriptor in os.listdir(f"/proc/{pid}/fd") if mounts else []:
        mount = re.search(r"^mnt_id:\s*(\d+)", Path(f"/proc/{pid}/fdinfo/{descriptor}").read_text(), re.MULTILINE)
        if mount and mount[1] in mounts:
            yield f"/proc/{pid}/fd/{descriptor}"


def flush(containers: Collection[str]) -> None:
    """Another host does not see this one's cache. Also, only the first write to a clean mapped page changes its file's times."""
    files = {}
    for container in containers:
        for row in ctr("ps", container).splitlines()[1:]:
            # A zombie has no files.
            with suppress(FileNotFoundError, ProcessLookupError):
                for path in cached_files(row.split()[0]):
                    found = os.stat(path)
                    if stat.S_ISREG(found.st_mode):
                        files[found.st_dev, found.st_ino] = path
    for path in files.values():
        descriptor = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def pause_until_told(pods: list[str], seconds: float) -> str:
    """Returns the last answer. The work has a thread of its own, since a flush may hang beyond the deadline."""
    outcome: queue.Queue[str] = queue.Queue()
    starts, containers = starts_of(pods), containers_of(pods)
    PAUSED_LIST.write_text("\n".join(containers))

    def work() -> None:
        try:
            for_each("pause", containers)
            flush(containers)
            print("paused", flush=True)
            if sys.stdin.readline() != "resume\n":
                raise Refusal("the backup has ended")
            if not paused_containers() >= set(containers):
                raise Refusal("a container was resumed or has ended")
            if not starts_of(pods) <= starts or containers_of(pods) != containers:
                raise Refusal("a container has started")
            outcome.put("resumed")
        except (Refusal, OSError, subprocess.TimeoutExpired) as error:
            outcome.put(str(error))

    threading.Thread(target=work, daemon=True).start()
    try:
        return outcome.get(timeout=seconds)
    except queue.Empty:
        return f"the copy has taken more than the {seconds:.0f} s that a pause may last"


def hold() -> str:
    request = json.loads(sys.stdin.readline())
    try:
        require_ceph_fuse(request["shared"])
    except Refusal as refusal:
        return str(refusal)
    print("ready", flush=True)
    return pause_until_told(request["pods"], request["seconds"]) if sys.stdin.readline() == "pause\n" else ""


def resume() -> None:
    """Keeps trying while containerd is down."""
    while PAUSED_LIST.exists():
        try:
            return for_each("resume", paused_containers().intersection(PAUSED_LIST.read_text().split()))
        except (Refusal, subprocess.TimeoutExpired):
            time.sleep(0.5)


# Read at once, since remote.py removes the package after its import.
if __name__ != "__main__":
    with open(__file__) as own_file:
        SOURCE = own_file.read()
elif sys.argv[1] == "resume":
    resume()
    PAUSED_LIST.unlink(missing_ok=True)
else:
    answer = hold()
    # Here too, since the unit's stop would wait for a thread that hangs in a flush.
    resume()
    print(" ".join(answer.split()), flush=True)
    os._exit(0)
