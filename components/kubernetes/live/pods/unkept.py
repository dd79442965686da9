"""Prints the containers of this node that have data outside their volumes, and so lose them with their pod, as lines of JSON.

Its argument is a JSON object. `namespaces` limits the search. `covered` has, by container, the paths that are about to get a volume.
It reads the OCI bundles of containerd, and needs no API.
"""

from __future__ import annotations

import json
import os
import re
import stat
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

BUNDLES = Path("/run/containerd/io.containerd.runtime.v2.task/k8s.io")
KUBELET_PODS = Path("/var/lib/kubelet/pods")
CRICTL = ["crictl", "--config", "/dev/null", "--runtime-endpoint", "unix:///run/containerd/containerd.sock"]

THRESHOLD_BYTES = 20 * 2**20

# Caches, logs, temporary folders, and software that an entry point installs again.
SCRATCH = re.compile(
    r"/(\.?te?mp|run|logs?|([^/]*[._-])?caches?|__pycache__|\.npm|\.pki|node_modules|site-packages)(/|$)"
    r"|^/(dev|usr/lib|usr/s?bin|var/lib/(apt|dpkg))(/|$)",
    re.IGNORECASE,
)

# PostgreSQL, MariaDB and MySQL, MongoDB, Redis, LMDB, LevelDB and RocksDB, and the endings of embedded databases.
DATABASE_NAME = re.compile(
    r"PG_VERSION|ibdata1|WiredTiger\.wt|dump\.rdb|appendonly\.aof.*|data\.mdb|MANIFEST-\d+|.*\.(db|sqlite3?|bolt|duckdb)",
    re.DOTALL,
)
SQLITE_HEADER = b"SQLite format 3\0"


class Place(NamedTuple):
    """A folder of the node that goes with the pod."""

    # Where the container has it, without a slash at the end.
    mount_path: str
    source: str
    # Older files come from the image or from an init container, so the next pod has them again.
    since: float
    is_image_volume: bool = False


class File(NamedTuple):
    path: str
    size: int
    is_database: bool
    is_in_image_volume: bool


def is_within(path: str, folder: str) -> bool:
    return f"{path}/".startswith(f"{folder}/")


def writable_mounts(configuration: Any) -> list[tuple[str, str]]:
    binds = [mount for mount in configuration["mounts"] if mount.get("type") == "bind" and "rw" in mount["options"]]
    return [(mount["destination"].rstrip("/"), mount["source"]) for mount in binds]


def empty_dir_of(source: str, pod: Path) -> Path | None:
    """The kubelet mounts a `subPath` in another folder."""
    match = re.search(r"/(?:volumes/kubernetes\.io~empty-dir|volume-subpaths)/([^/]+)", source)
    folder = pod / "volumes" / "kubernetes.io~empty-dir" / match[1] if match else None
    return folder if folder and folder.is_dir() else None


def first_start(pod: Path, container: str) -> float:
    """The kubelet creates this folder once. Its time of birth is 0 on a filesystem that has none."""
    birth = subprocess.run(["stat", "-c", "%.9W", pod / "containers" / container], capture_output=True, text=True)
    return float(birth.stdout.replace(",", ".") or 0)


def places_of(bundle: Path, configuration: Any, mount_table: str) -> Iterator[Place]:
    notes = configuration["annotations"]
    pod = KUBELET_PODS / notes["io.kubernetes.cri.sandbox-uid"]
    if layer := re.search(rf" {re.escape(str(bundle))}/rootfs .*upperdir=([^,\s]+)", mount_table):
        yield Place("", layer[1], 0)
    for mount_path, source in writable_mounts(configuration):
        if SCRATCH.search(mount_path):
            continue
        if "/io.containerd.grpc.v1.cri/containers/" in source:
            yield Place(mount_path, source, (bundle / "config.json").stat().st_ctime, is_image_volume=True)
        # One in memory is a mount point, and was declared to be temporary.
        elif (empty_dir := empty_dir_of(source, pod)) and not os.path.ismount(empty_dir):
            yield Place(mount_path, source, first_start(pod, notes["io.kubernetes.cri.container-name"]))


def is_database(path: str, name: str, size: int, folder: int) -> bool:
    # Mail servers compile their tables there at each start.
    if DATABASE_NAME.fullmatch(name) and not (path.startswith("/etc/") and name.endswith(".db")):
        return True
    # SQLite's smallest page.
    if size % 512:
        return False
    with open(os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=folder), "rb") as file:
        return file.read(len(SQLITE_HEADER)) == SQLITE_HEADER


def files_in(place: Place, covered: list[str]) -> Iterator[File]:
    """A new volume above a place does not get its files."""
    covering = [path for path in covered if is_within(path, place.mount_path)]
    for parent, folders, names, descriptor in os.fwalk(place.source):
        inside = place.mount_path + parent[len(place.source) :]
        if SCRATCH.search(inside) or any(is_within(inside, path) for path in covering):
            folders.clear()
            continue
        for name in names:
            # The container keeps running.
            with suppress(OSError):
                found, path = os.stat(name, dir_fd=descriptor, follow_symlinks=False), f"{inside}/{name}"
                if (
                    stat.S_ISREG(found.st_mode)
                    and found.st_size
                    and found.st_ctime > place.since
                    and path not in covering
                ):
                    database = is_database(path, name, found.st_size, descriptor)
                    yield File(path, found.st_blocks * 512, database, place.is_image_volume)


def main_folder(files: list[File]) -> str:
    """The deepest one with three quarters of their size."""
    sizes: Counter[Path] = Counter()
    for file in files:
        sizes.update(dict.fromkeys(Path(file.path).parents, file.size + 1))
    large = [folder for folder, size in sizes.items() if size >= 0.75 * sizes[Path("/")]]
    return str(max(large, key=lambda folder: len(folder.parts)))


def describe(files: list[File]) -> str | None:
    """What of these files is data, if any."""
    total = sum(file.size for file in files)
    if total >= THRESHOLD_BYTES:
        return f"has written {total // 2**20} MiB to {main_folder(files)}, which is not a volume"
    if databases := sorted(file.path for file in files if file.is_database):
        return f"has the database {databases[0]}, which is not in a volume"
    if declared := [file for file in files if file.is_in_image_volume]:
        return (
            f"has written files to {main_folder(declared)}, which its image declares as a VOLUME, and no volume keeps"
        )
    return None


def empty_volume(configuration: Any) -> str | None:
    """It may be meant for these data, and be at the wrong path."""
    for mount_path, source in writable_mounts(configuration):
        if re.search(r"/containerd/|empty-dir/|^/(dev|proc|run|sys)/", source) or not os.path.isdir(source):
            continue
        if not any(names for _, _, names in os.walk(source)):
            return mount_path
    return None


def job_pods() -> set[str]:
    """Their files are meant to go with them."""
    pods = json.loads(subprocess.check_output([*CRICTL, "pods", "-o", "json"]))["items"]
    return {pod["metadata"]["uid"] for pod in pods if "batch.kubernetes.io/job-name" in pod["labels"]}


def inspect(bundle: Path, request: Any, mount_table: str) -> dict[str, str] | None:
    configuration = json.loads((bundle / "config.json").read_bytes())
    notes = configuration.get("annotations", {})
    namespace, pod, uid, container = (
        notes.get(f"io.kubernetes.cri.{key}")
        for key in ("sandbox-namespace", "sandbox-name", "sandbox-uid", "container-name")
    )
    if not container or namespace not in request.get("namespaces", [namespace]):
        return None
    if "namespaces" not in request and namespace.startswith(("kube-", "croft-")):
        return None
    covered = request.get("covered", {}).get(container, [])
    places = places_of(bundle, configuration, mount_table)
    text = describe([file for place in places for file in files_in(place, covered)])
    if text is None or uid in job_pods():
        return None
    empty = empty_volume(configuration)
    problem = f"{container} {text}" + (f", while its volume {empty} is empty" if empty else "")
    printable = "".join(character if character.isprintable() else "?" for character in problem)
    return {"namespace": namespace, "pod": pod, "uid": uid, "container": container, "problem": printable}


def main() -> None:
    request, mount_table = json.loads(sys.argv[1]), Path("/proc/self/mountinfo").read_text(errors="replace")
    for bundle in sorted(BUNDLES.iterdir()):
        # A container may end meanwhile.
        with suppress(FileNotFoundError):
            if finding := inspect(bundle, request, mount_table):
                print(json.dumps(finding))


main()
