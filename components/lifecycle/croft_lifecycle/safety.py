"""What a backup checks around its stop: that the stop erases no data, and that it kills no container."""

from __future__ import annotations

import json
import subprocess
import threading
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from .errors import Failure
from .kubectl import Object, wait_until
from .release import Release, containers, name_of, statuses
from .sources import Sources

KILLED = 137


class Writer(NamedTuple):
    pod: str
    container: str
    node: str


def writers_of(release: Release) -> list[Writer]:
    """The running containers that can write to a claim, or to a folder of their host."""
    found = []
    for pod in release.pods():
        spec = pod["spec"]
        lasting = {
            one["name"] for one in spec.get("volumes", []) if "persistentVolumeClaim" in one or "hostPath" in one
        }
        running = {one["name"] for one in statuses(pod) if "running" in one["state"]}
        for one in containers(spec):
            writable = {mount["name"] for mount in one.get("volumeMounts", []) if not mount.get("readOnly")}
            if one["name"] in running and writable & lasting:
                found.append(Writer(name_of(pod), one["name"], spec["nodeName"]))
    return found


def misplaced_data(release: Release, sources: Sources) -> str | None:
    """Why a stop could erase data, if it could."""
    settings = sources.settings.releases[release.name]
    if "writes-outside-volumes" in settings.allow or not (settings.paths or sources.has_empty_volume()):
        return None
    writers = writers_of(release)
    # A container's mount names the disk that a link leads to.
    local = [
        sources.repositories.of(node).copier.resolve(f"{sources.local}/{name}/data")
        for name, node in sources.volumes.items()
        if node
    ]
    folders = "\n".join([sources.shared, sources.local, *local, *settings.paths])
    for node in sorted({one.node for one in writers}):
        try:
            found = sources.readers.script(node, sources.settings.scripts["find_misplaced"], folders, 180)
        except Failure as failure:
            return f"a volume may be empty, and {node} could not be checked: {failure}"
        for line in found.splitlines():
            namespace, pod, container, empty, mebibytes, folder = line.split("\t", 5)
            if namespace == release.namespace and any(one.pod == pod for one in writers):
                return f"{container} has written {mebibytes} MiB to {folder}, which is not a volume, while its volume {empty} is empty"
    return None


def objects_in(lines: Iterable[str]) -> Iterator[Object]:
    """A watch prints one JSON object after another. Only the last line of each is not indented and ends with a brace."""
    text = ""
    for line in lines:
        text += line
        if not line.startswith(" ") and line.endswith("}\n"):
            yield json.loads(text)
            text = ""


def killed_during(release: Release, stop: Callable[[], None]) -> list[str]:
    """The writing containers that got SIGKILL. Only a watch sees exit codes, since pods are deleted as soon as they have ended."""
    writers = [(one.pod, one.container) for one in writers_of(release)]
    codes: dict[tuple[str, str], int | None] = {}

    def follow(lines: Iterable[str]) -> None:
        for pod in objects_in(lines):
            for status in statuses(pod):
                key = (name_of(pod), status["name"])
                if codes.get(key) != KILLED:
                    codes[key] = status["state"].get("terminated", {}).get("exitCode")

    command = release.kubectl.command(release.namespace, "get", "pods", "--watch", "-o", "json")
    watch = subprocess.Popen(
        command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
    )
    try:
        threading.Thread(target=follow, args=[watch.stdout], daemon=True).start()
        wait_until(15, lambda: all(key in codes for key in writers), 0.05)
        # Earlier crashes do not count.
        codes.clear()
        stop()
        wait_until(5, lambda: all(codes.get(key) is not None for key in writers), 0.05)
    finally:
        watch.kill()
        watch.wait()
    return sorted({container for pod, container in writers if codes.get((pod, container)) == KILLED})
