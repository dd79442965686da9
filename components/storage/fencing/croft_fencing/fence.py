"""The steps of a fence. Its stage is an annotation of the node, so any control plane can continue it.

blocking   Ceph is to block the host. Its pods stay where they are.
blocked    Ceph has done so, and the taint has let the pods go.
held       The same for a host that is declared offline. Only `pulumi up` continues from here.
stopped    The host says that its old containers and its mount are gone (rejoin.sh).
unblocked  It may mount again.
mounted    The host says that it has. The taint and the annotation can go.
"""

from __future__ import annotations

from .api import Api, Object
from .ceph import Ceph

STAGE = "croft.internal/fence"
TAINT = {"key": "node.kubernetes.io/out-of-service", "value": "fenced", "effect": "NoExecute"}
NODES = "/api/v1/nodes"


def name_of(item: Object) -> str:
    return str(item["metadata"]["name"])


def stage_of(node: Object) -> str:
    return str(node["metadata"].get("annotations", {}).get(STAGE, ""))


def address_of(node: Object) -> str:
    return str(next(one["address"] for one in node["status"]["addresses"] if one["type"] == "InternalIP"))


class Fences:
    """The caller holds the lock of `Api`."""

    def __init__(self, api: Api, ceph: Ceph) -> None:
        self.api, self.ceph = api, ceph

    def set_stage(self, name: str, stage: str | None) -> None:
        """A host that has left the cluster has no stage."""
        if not (node := self.api.request("GET", f"{NODES}/{name}")):
            return
        metadata = {"resourceVersion": node["metadata"]["resourceVersion"], "annotations": {STAGE: stage}}
        others = [one for one in node["spec"].get("taints", []) if one["key"] != TAINT["key"]]
        spec = {} if stage == "blocking" else {"taints": [*others, TAINT] if stage else others}
        self.api.request("PATCH", f"{NODES}/{name}", {"metadata": metadata, "spec": spec})
        print(f"{name}: {stage or 'back in service'}")

    def fence(self, name: str, address: str, stage: str) -> None:
        self.set_stage(name, "blocking")
        self.ceph.block(address)
        self.set_stage(name, stage)
        # Kubernetes would do the same, but only once its controllers have a leader and have given the node up too.
        for pod in self.movable_pods(name):
            self.api.delete(f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods", pod)

    def unblock(self, name: str, address: str) -> None:
        self.ceph.unblock(address)
        self.set_stage(name, "unblocked")

    def admit(self, name: str) -> None:
        self.set_stage(name, None)

    def movable_pods(self, name: str) -> list[Object]:
        pods = self.api.items(f"/api/v1/pods?fieldSelector=spec.nodeName%3D{name}")
        return [pod for pod in pods if is_movable(pod)]


def is_movable(pod: Object) -> bool:
    """Whether the taint evicts the pod, and it may then start on another node."""
    owners = {one["kind"] for one in pod["metadata"].get("ownerReferences", [])}
    tolerates = any(
        one.get("key", "") in ("", TAINT["key"]) and one.get("effect", "") in ("", TAINT["effect"])
        for one in pod["spec"].get("tolerations", [])
    )
    return not (tolerates or owners & {"DaemonSet", "Node"} or pod["status"].get("phase") in ("Succeeded", "Failed"))
