"""Finds data among the files of this node. It asks containerd, and needs no API. Its argument is one of these JSON objects:

- By default, it prints the containers that have data outside their volumes, and so lose them with their pod, as lines of JSON.
  `namespaces` limits the search. `covered` has, by container, the paths that are about to get a volume.
- With `hiddenAt` and `container`, it prints the folder whose files a new volume at that path would hide.
- With `databaseIn`, it prints a database in that folder, outside the folders in `excluded`.
"""

from __future__ import annotations

import json
import os
import re
import stat
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

BUNDLES = Path("/run/containerd/io.containerd.runtime.v2.task/k8s.io")
KUBELET_PODS = Path("/var/lib/kubelet/pods")
SOCKET = Path("/run/containerd/containerd.sock")
CRICTL = ["crictl", "--config", "/dev/null", "--runtime-endpoint", f"unix://{SOCKET}", "--timeout", "30s"]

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


class Container(NamedTuple):
    namespace: str
    pod: str
    uid: str
    name: str
    mounts: list[tuple[str, str]]
    # None while it waits for its next start, which keeps only its emptyDirs.
    bundle: Path | None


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


def cri(*arguments: str) -> Any:
    return json.loads(subprocess.check_output([*CRICTL, *arguments, "-o", "json"]))


def running_containers() -> Iterator[Container]:
    keys = ("sandbox-namespace", "sandbox-name", "sandbox-uid", "container-name")
    for bundle in sorted(BUNDLES.iterdir()):
        # A container may end meanwhile, and a sandbox has no container's name.
        with suppress(FileNotFoundError, KeyError):
            configuration = json.loads((bundle / "config.json").read_bytes())
            namespace, pod, uid, name = (configuration["annotations"][f"io.kubernetes.cri.{key}"] for key in keys)
            yield Container(namespace, pod, uid, name, writable_mounts(configuration), bundle)


def waiting_containers(is_wanted: Callable[[str], bool]) -> Iterator[Container]:
    """Those that have ended, and that the kubelet starts again. An init container has succeeded, and others came after it."""
    keys = ("pod.namespace", "pod.name", "pod.uid", "container.name")
    by_age = sorted(cri("ps", "--all")["containers"], key=lambda container: int(container["createdAt"]))
    newest = {tuple(container["labels"][f"io.kubernetes.{key}"] for key in keys): container for container in by_age}
    last_of_pod = {container["labels"]["io.kubernetes.pod.uid"]: container for container in by_age}
    for (namespace, pod, uid, name), container in newest.items():
        if container["state"] == "CONTAINER_RUNNING" or not is_wanted(namespace):
            continue
        if not (KUBELET_PODS / uid / "volumes" / "kubernetes.io~empty-dir").is_dir():
            continue
        # The kubelet may remove it meanwhile.
        with suppress(subprocess.CalledProcessError):
            inspected = json.loads(subprocess.check_output([*CRICTL, "inspect", container["id"]]))
            if inspected["status"]["exitCode"] != 0 or container is last_of_pod[uid]:
                yield Container(namespace, pod, uid, name, writable_mounts(inspected["info"]["runtimeSpec"]), None)


def containers_in(namespaces: list[str] | None) -> list[Container]:
    def is_wanted(namespace: str) -> bool:
        return namespace in namespaces if namespaces is not None else not namespace.startswith(("kube-", "croft-"))

    running = [container for container in running_containers() if is_wanted(container.namespace)]
    names = {(container.uid, container.name) for container in running}
    # A run has to be able to start a containerd that is stopped.
    waiting = waiting_containers(is_wanted) if SOCKET.exists() else []
    return [*running, *(container for container in waiting if (container.uid, container.name) not in names)]


def empty_dir_of(source: str, pod: Path) -> Path | None:
    """The kubelet mounts a `subPath` in another folder."""
    match = re.search(r"/(?:volumes/kubernetes\.io~empty-dir|volume-subpaths)/([^/]+)", source)
    folder = pod / "volumes" / "kubernetes.io~empty-dir" / match[1] if match else None
    return folder if folder and folder.is_dir() else None


def first_start(pod: Path, container: str) -> float:
    """The kubelet creates this folder once. Its time of birth is 0 on a filesystem that has none."""
    birth = subprocess.run(["stat", "-c", "%.9W", pod / "containers" / container], capture_output=True, text=True)
    return float(birth.stdout.replace(",", ".") or 0)


def layer_of(bundle: Path) -> str | None:
    mount_table = Path("/proc/self/mountinfo").read_text(errors="replace")
    layer = re.search(rf" {re.escape(str(bundle))}/rootfs .*upperdir=([^,\s]+)", mount_table)
    return layer[1] if layer else None


def is_image_volume(source: str) -> bool:
    return "/io.containerd.grpc.v1.cri/containers/" in source


def creation_of(bundle: Path) -> float:
    """By then, containerd has filled each VOLUME with the image's files."""
    return (bundle / "config.json").stat().st_ctime


def places_of(container: Container) -> Iterator[Place]:
    pod, bundle = KUBELET_PODS / container.uid, container.bundle
    if bundle and (layer := layer_of(bundle)):
        yield Place("", layer, 0)
    for mount_path, source in container.mounts:
        if SCRATCH.search(mount_path):
            continue
        if bundle and is_image_volume(source):
            yield Place(mount_path, source, creation_of(bundle), is_image_volume=True)
        # One in memory is a mount point, and was declared to be temporary.
        elif (empty_dir := empty_dir_of(source, pod)) and not os.path.ismount(empty_dir):
            yield Place(mount_path, source, first_start(pod, container.name))


def is_database(path: str, name: str, size: int, folder: int) -> bool:
    # Mail servers compile their tables there at each start.
    is_table = path.startswith("/etc/") and name.endswith(".db")
    if DATABASE_NAME.fullmatch(name) and not is_table and name != "Thumbs.db":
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


def empty_volume(container: Container) -> str | None:
    """It may be meant for these data, and be at the wrong path."""
    for mount_path, source in container.mounts:
        if re.search(r"/containerd/|empty-dir/|^/(dev|proc|run|sys)/", source) or not os.path.isdir(source):
            continue
        if not any(names for _, _, names in os.walk(source)):
            return mount_path
    return None


def job_pods() -> set[str]:
    """Their files are meant to go with them."""
    pods = cri("pods")["items"]
    return {pod["metadata"]["uid"] for pod in pods if "batch.kubernetes.io/job-name" in pod["labels"]}


def printable(text: str) -> str:
    return "".join(character if character.isprintable() else "?" for character in text)


def finding_of(container: Container, covered: list[str]) -> str | None:
    text = describe([file for place in places_of(container) for file in files_in(place, covered)])
    if text is None or container.uid in job_pods():
        return None
    empty = empty_volume(container)
    problem = f"{container.name} {text}" + (f", while its volume {empty} is empty" if empty else "")
    finding = {"namespace": container.namespace, "pod": container.pod, "uid": container.uid}
    return json.dumps({**finding, "container": container.name, "problem": printable(problem)})


def hidden_folder(container: Container, path: str) -> str | None:
    """The container writes to the innermost mount around the path, or else to its layer."""
    bundle = container.bundle
    layer = bundle and layer_of(bundle)
    around = [mount for mount in container.mounts if is_within(path, mount[0])]
    mount_path, source = max(around, key=lambda mount: len(mount[0]), default=("", layer))
    if not source or (is_image_volume(source) and not bundle):
        return None
    folder = os.path.realpath(source) + path[len(mount_path) :]
    # A link of the container's would lead to files of the node.
    if os.path.realpath(folder) != folder or not os.path.exists(folder):
        return None
    newer = ["-cnewer", f"{bundle}/config.json"] if is_image_volume(source) else []
    find = ["find", folder, "-type", "f", "-size", "+0", *newer, "-print", "-quit"]
    if not subprocess.run(find, capture_output=True).stdout:
        return None
    # The application may need the image's files beside its own.
    return f"{bundle}/rootfs{path}" if source == layer else folder


def database_in(folder: str, excluded: list[str]) -> str | None:
    files = files_in(Place("", os.path.realpath(folder), 0), [path[len(folder) :] for path in excluded])
    return next((printable(folder + file.path) for file in files if file.is_database), None)


def answers(request: Any) -> Iterator[str | None]:
    if "databaseIn" in request:
        yield database_in(request["databaseIn"], request["excluded"])
        return
    for container in containers_in(request.get("namespaces")):
        # A container may end meanwhile.
        with suppress(FileNotFoundError):
            if "hiddenAt" not in request:
                yield finding_of(container, request.get("covered", {}).get(container.name, []))
            elif container.name == request["container"]:
                yield hidden_folder(container, request["hiddenAt"].rstrip("/"))


for answer in filter(None, answers(json.loads(sys.argv[1]))):
    print(answer)
