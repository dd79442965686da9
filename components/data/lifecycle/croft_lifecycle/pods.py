"""Commands in pods: the user's own in a release's container, and Croft's on other nodes, to which a backup has no SSH access."""

from __future__ import annotations

import subprocess

from .errors import Failure
from .kubectl import Kubectl, wait_until
from .release import pod_spec

NAMESPACE = "kube-system"
LABEL = "croft.internal/backup-reader"
HOST_SHELL = ["chroot", "/host", "nsenter", "--target=1", "--mount", "--uts", "/bin/sh", "-c"]

# Without pipefail, `dump | gzip` would always succeed. Debian's sh lacks it, and Alpine has no bash.
STRICTLY = """command -v bash >/dev/null && exec bash -eo pipefail -c "$0"
(set -o pipefail) 2>/dev/null && set -o pipefail; set -e; eval "$0"
"""


def run_in_container(kubectl: Kubectl, namespace: str, pod: str, container: str, script: str) -> str | None:
    """Returns its stderr if it fails. Its progress cannot be seen from here, so it has a timeout."""
    command = kubectl.command(namespace, "exec", pod, "-c", container, "--", "sh", "-c", STRICTLY, script)
    try:
        done = subprocess.run(
            command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, timeout=3600
        )
    except subprocess.TimeoutExpired:
        return "it has not ended within an hour"
    return done.stderr.decode(errors="replace").strip() if done.returncode else None


class NodeReaders:
    """A privileged pod on each other node that is asked for. Its commands see the node's own files, and end with it."""

    def __init__(self, kubectl: Kubectl, own_node: str) -> None:
        self.kubectl, self.own_node = kubectl, own_node
        self.running: set[str] = set()

    def pod_on(self, node: str) -> str:
        name = f"croft-backup-reader-{node}"
        if node in self.running:
            return name
        # Flannel's image has a shell, and every node has it.
        image = pod_spec(self.kubectl.get("kube-flannel", "daemonset/kube-flannel"))["containers"][0]["image"]
        container = {
            "name": "reader",
            "image": image,
            "command": ["sleep", str(30 * 86400)],
            # Borg's memory grows with the number of files.
            "resources": {"requests": {"memory": "16Mi"}},
            "securityContext": {"privileged": True},
            "volumeMounts": [{"name": "host", "mountPath": "/host", "readOnly": True}],
        }
        spec = {
            "nodeName": node,
            "restartPolicy": "Never",
            "automountServiceAccountToken": False,
            "hostNetwork": True,
            "hostPID": True,
            "tolerations": [{"operator": "Exists"}],
            "volumes": [{"name": "host", "hostPath": {"path": "/"}}],
            "containers": [container],
        }
        metadata = {"name": name, "namespace": NAMESPACE, "labels": {LABEL: "yes"}}
        self.kubectl.run(NAMESPACE, "delete", f"pod/{name}", "--ignore-not-found", "--now", "--timeout=60s", timeout=90)
        self.kubectl.write("create", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
        if not wait_until(180, lambda: self.kubectl.get(NAMESPACE, f"pod/{name}")["status"]["phase"] == "Running", 0.3):
            raise Failure(f"{node} cannot be read, since the pod {NAMESPACE}/{name} does not start there")
        self.running.add(node)
        return name

    def script(self, node: str, text: str, argument: str, timeout: float) -> str:
        command = self.command(node, text, argument)
        try:
            done = subprocess.run(command, input="", capture_output=True, errors="replace", timeout=timeout)
        except subprocess.TimeoutExpired:
            raise Failure(f"{node} has not answered within {timeout} s") from None
        if done.returncode != 0:
            raise Failure(f"on {node}, {done.stderr.strip()}")
        return done.stdout

    def command(self, node: str, text: str, argument: str) -> list[str]:
        """For a script that reads its stdin."""
        if node == self.own_node:
            return ["/bin/sh", "-c", text, "croft", argument]
        return self.kubectl.command(
            NAMESPACE, "exec", "-i", self.pod_on(node), "--", *HOST_SHELL, text, "croft", argument
        )

    def remove(self) -> None:
        """Also those that a killed backup has left."""
        self.kubectl.run(NAMESPACE, "delete", "pods", "-l", LABEL, "--now", "--wait=false")
