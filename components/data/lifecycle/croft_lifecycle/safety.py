"""What a backup checks around its stop: that the stop erases no data, and that it kills no container."""

from __future__ import annotations

import json
import subprocess
import threading
from collections.abc import Callable, Iterable, Iterator

from .kubectl import Object, wait_until
from .pods import NodeReaders
from .release import Release, containers, name_of, statuses
from .settings import Settings

KILLED = 137


def writers_of(pods: list[Object]) -> list[tuple[str, str]]:
    """The running containers that can write to a claim, or to a folder of their host, each after its pod."""
    found = []
    for pod in pods:
        spec = pod["spec"]
        lasting = {
            one["name"] for one in spec.get("volumes", []) if "persistentVolumeClaim" in one or "hostPath" in one
        }
        running = {one["name"] for one in statuses(pod) if "running" in one["state"]}
        for one in containers(spec):
            writable = {mount["name"] for mount in one.get("volumeMounts", []) if not mount.get("readOnly")}
            if one["name"] in running and writable & lasting:
                found.append((name_of(pod), one["name"]))
    return found


def is_down(node: Object) -> bool:
    return any(state["type"] == "Ready" and state["status"] != "True" for state in node["status"].get("conditions", []))


def unkept_data(release: Release, settings: Settings, readers: NodeReaders) -> str | None:
    """What a pod has outside its volumes, if anything. components/kubernetes/live/pods/unkept.py has the rule."""
    pods = [pod for pod in release.pods() if "nodeName" in pod["spec"]]
    nodes = {pod["spec"]["nodeName"] for pod in pods}
    if nodes - {readers.own_node}:
        nodes -= {name_of(node) for node in release.kubectl.items(release.namespace, "nodes") if is_down(node)}
    request = json.dumps({"namespaces": [release.namespace]})
    for node in sorted(nodes):
        for finding in map(
            json.loads, readers.script(node, settings.scripts["find_unkept"], request, 180).splitlines()
        ):
            if finding["pod"] in map(name_of, pods):
                return str(finding["problem"])
    return None


def objects_in(lines: Iterable[str]) -> Iterator[Object]:
    """A watch prints one JSON object after another. Only the last line of each is not indented and ends with a brace."""
    text = ""
    for line in lines:
        text += line
        if not line.startswith(" ") and line.endswith("}\n"):
            yield json.loads(text)
            text = ""


def killed_during(release: Release, pods: list[Object], stop: Callable[[], None]) -> list[str]:
    """The writing containers that got SIGKILL. Only a watch sees exit codes, since pods are deleted as soon as they have ended."""
    writers = writers_of(pods)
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
