"""Prints the containers of this node that can write to none of the files of a volume, as lines of JSON.

Its arguments are the folders that hold volumes. The runtime knows each container's user, also of one that has just crashed.
"""

import json
import os
import subprocess
import sys

CRICTL = ["crictl", "--config", "/dev/null", "--runtime-endpoint", "unix:///run/containerd/containerd.sock"]


def cri(*arguments):
    return json.loads(subprocess.check_output([*CRICTL, *arguments]))


def newest_containers():
    pods = {one["id"] for one in cri("pods", "--state", "ready", "-o", "json")["items"]}
    newest = {
        (one["podSandboxId"], one["metadata"]["name"]): one["id"]
        for one in sorted(cri("ps", "--all", "-o", "json")["containers"], key=lambda one: int(one["createdAt"]))
        if one["podSandboxId"] in pods
        and not one["labels"]["io.kubernetes.pod.namespace"].startswith(("kube-", "croft-"))
    }
    found = cri("inspect", *newest.values()) if newest else []
    return found if isinstance(found, list) else [found]


def finds(folder, tests, **credentials):
    """The folder is entered as root, since other users cannot get past its parent."""
    command = ["find", ".", "-maxdepth", "3", "-type", "f", *tests, "-print", "-quit"]
    return bool(subprocess.run(command, cwd=folder, capture_output=True, timeout=3, **credentials).stdout)


def can_write(user, folder):
    credentials = {"user": user["uid"], "group": user["gid"], "extra_groups": user.get("additionalGids", [])}
    own = ["(", "-writable", "-o", "-uid", str(user["uid"]), ")"]
    return user["uid"] == 0 or finds(folder, own, **credentials) or not finds(folder, [])


users = {}
for container in newest_containers():
    status = container["status"]
    has_completed = status["state"] == "CONTAINER_EXITED" and status["exitCode"] == 0
    for mount in [] if has_completed else status["mounts"]:
        folder = mount["hostPath"]
        if not mount["readonly"] and f"{folder}/".startswith(tuple(f"{one}/" for one in sys.argv[1:])):
            users.setdefault(folder, []).append(
                (container["info"]["runtimeSpec"]["process"]["user"], status["labels"], mount)
            )

for folder, all_users in users.items():
    # One that shares a volume with a writer may only have to read.
    if os.path.isdir(folder) and not any(can_write(user, folder) for user, _, _ in all_users):
        user, labels, mount = all_users[0]
        names = [labels[f"io.kubernetes.{key}"] for key in ("pod.namespace", "pod.name", "container.name")]
        print(json.dumps([*names, f"{user['uid']}:{user['gid']}", mount["containerPath"], folder]))
