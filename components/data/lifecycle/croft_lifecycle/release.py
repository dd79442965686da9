"""What the cluster has of one release. Nothing here changes it."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import NamedTuple

from .confine import is_within
from .kubectl import CachedKubectl, Kubectl, Object
from .lease import annotation

LOCAL_DIRECTORY = "/srv/croft-local"
# See components/releases/kinds/chart-volumes/plan.ts.
LOCAL_VOLUME = re.compile(r"croft-local\.([^.]+)\.")
HELM_RELEASE = "meta.helm.sh/release-name"
JOB_LABEL = "croft.internal/job-of"
PROVISIONER = "croft.internal/volumes"
PROVISIONED_BY = "volume.kubernetes.io/storage-provisioner"


def name_of(item: Object) -> str:
    return str(item["metadata"]["name"])


def reference(item: Object) -> str:
    return f"{item['kind']}/{name_of(item)}"


def labels_of(item: Object) -> dict[str, str]:
    return dict(item["metadata"].get("labels", {}))


def is_cron_job(workload: Object) -> bool:
    return bool(workload["kind"] == "CronJob")


def pod_spec(workload: Object) -> Object:
    return dict(workload["spec"].get("jobTemplate", workload)["spec"]["template"]["spec"])


def containers(spec: Object) -> list[Object]:
    """With the init containers, which include the sidecars."""
    return [*spec.get("initContainers", []), *spec["containers"]]


def statuses(pod: Object) -> list[Object]:
    return [*pod["status"].get("initContainerStatuses", []), *pod["status"].get("containerStatuses", [])]


def templates(workload: Object) -> list[str]:
    """The claim templates of a StatefulSet. Each replaces the pod's volume of the same name."""
    return [name_of(one) for one in workload["spec"].get("volumeClaimTemplates", [])]


def mounted_claims(spec: Object, replaced: Collection[str] = ()) -> set[str]:
    volumes = [one for one in spec.get("volumes", []) if one["name"] not in replaced]
    return {one["persistentVolumeClaim"]["claimName"] for one in volumes if "persistentVolumeClaim" in one}


def mounts_path(spec: Object, paths: Collection[str]) -> bool:
    """Whether a pod mounts one of these folders of its host, or something in it."""
    mounted = [volume["hostPath"]["path"] for volume in spec.get("volumes", []) if "hostPath" in volume]
    return any(is_within(folder, path) for folder in mounted for path in paths)


def with_writable_volumes(spec: Object) -> Object:
    mounts = [mount for container in containers(spec) for mount in container.get("volumeMounts", [])]
    written = {mount["name"] for mount in mounts if not mount.get("readOnly")}
    return {**spec, "volumes": [volume for volume in spec.get("volumes", []) if volume["name"] in written]}


def selects(workload: Object, item: Object) -> bool:
    selector, labels = workload["spec"]["selector"], labels_of(item)

    def matches(rule: Object) -> bool:
        found = labels.get(rule["key"]) in rule["values"] if rule.get("values") else rule["key"] in labels
        return found == (rule["operator"] in ("In", "Exists"))

    return selector.get("matchLabels", {}).items() <= labels.items() and all(
        map(matches, selector.get("matchExpressions", []))
    )


def owners_of(item: Object) -> list[str]:
    return [f"{one['kind']}/{one['name']}" for one in item["metadata"].get("ownerReferences", [])]


def release_of(item: Object) -> str:
    """Empty for an operator's object, which may have the annotations of its custom resource. The operator would undo a stop."""
    return "" if owners_of(item) else annotation(item, HELM_RELEASE)


class Claim(NamedTuple):
    # The release that restores it.
    owner: str
    # The workloads that mount it and do not stop with this release.
    running: list[str]
    # None unless it has a local volume.
    node: str | None


@dataclass(frozen=True)
class Release:
    kubectl: Kubectl
    name: str
    namespace: str
    # Their pods stay in the API, but cannot write.
    offline_nodes: Collection[str] = ()

    def cached(self) -> Release:
        return replace(self, kubectl=CachedKubectl(self.kubectl.server))

    def workloads(self) -> list[Object]:
        listed = self.kubectl.items(self.namespace, "deployments,statefulsets,cronjobs")
        return [one for one in listed if release_of(one) == self.name]

    def live_pods(self, *options: str) -> list[Object]:
        """The pods of the whole namespace that can write."""
        return [
            pod
            for pod in self.kubectl.items(self.namespace, "pods", *options)
            if pod["status"].get("phase") not in ("Failed", "Succeeded")
            and pod["spec"].get("nodeName") not in self.offline_nodes
        ]

    def pods(self, workloads: list[Object] | None = None) -> list[Object]:
        """Those of its Deployments and StatefulSets."""
        owners = [one for one in (self.workloads() if workloads is None else workloads) if not is_cron_job(one)]
        return [pod for pod in self.live_pods() if any(selects(owner, pod) for owner in owners)]

    def unready(self) -> list[str]:
        counts = [(one, one["status"].get("readyReplicas", 0)) for one in self.workloads() if not is_cron_job(one)]
        return [
            f"{reference(one)} has {ready} of {one['spec']['replicas']} pods ready"
            for one, ready in counts
            if ready < one["spec"]["replicas"]
        ]

    def local_names(self, spec: Object) -> set[str]:
        pattern = re.compile(re.escape(f"{LOCAL_DIRECTORY}/{self.namespace}/") + "([^/]+)/data")
        paths = [one["hostPath"]["path"] for one in spec.get("volumes", []) if one.get("hostPath", {}).get("type")]
        return {match[1] for match in map(pattern.fullmatch, paths) if match}

    def claims(self) -> dict[str, Claim]:
        """Those that it has created, and those with a volume of Croft's that its workloads mount."""
        listed = self.kubectl.items(self.namespace, "deployments,statefulsets,cronjobs,daemonsets")
        found = {}
        for claim in self.kubectl.items(self.namespace, "pvc"):
            name = name_of(claim)
            sets = [one for one in listed if one["kind"] == "StatefulSet" and templates(one) and selects(one, claim)]
            sets = [] if release_of(claim) else sets
            users = [one for one in listed if one in sets or name in mounted_claims(pod_spec(one), templates(one))]
            releases = sorted({release_of(one) for one in users} - {""})
            creator = release_of(sets[0] if sets else claim)
            local = LOCAL_VOLUME.match(claim.get("spec", {}).get("volumeName", ""))
            is_served = local or annotation(claim, PROVISIONED_BY) == PROVISIONER
            if creator == self.name or (self.name in releases and is_served):
                running = [
                    reference(one) for one in users if release_of(one) != self.name or one["kind"] == "DaemonSet"
                ]
                owner = releases[0] if len(releases) == 1 else creator or releases[0]
                found[name] = Claim(owner, running, local[1] if local else None)
        return found

    def volumes(self) -> dict[str, str | None]:
        """The node of each local volume, and None for each shared one."""
        found = {name: claim.node for name, claim in self.claims().items()}
        # Last, since the claim of a volume that has just become local may still exist.
        for spec in map(pod_spec, self.workloads()):
            if node := spec.get("nodeSelector", {}).get("kubernetes.io/hostname"):
                found.update(dict.fromkeys(self.local_names(spec), node))
        return dict(sorted(found.items()))

    def claim_mounts(self) -> list[tuple[str, str]]:
        """Each claim that a pod of it mounts, with the path in the container."""
        return [
            (volume["persistentVolumeClaim"]["claimName"], mount.get("mountPath", ""))
            for pod in self.pods()
            for volume in pod["spec"].get("volumes", [])
            for container in containers(pod["spec"])
            for mount in container.get("volumeMounts", [])
            if "persistentVolumeClaim" in volume and mount["name"] == volume["name"]
        ]

    def deleted_claims(self) -> list[str]:
        """Claims that it mounts, and that are gone or will go with their last pod. It could not start again without them."""
        intact = {
            name_of(one)
            for one in self.kubectl.items(self.namespace, "pvc")
            if "deletionTimestamp" not in one["metadata"]
        }
        return sorted(
            {claim for one in self.workloads() for claim in mounted_claims(pod_spec(one), templates(one))} - intact
        )

    def mounts_claim(self, spec: Object, volumes: Collection[str]) -> bool:
        return not (mounted_claims(spec) | self.local_names(spec)).isdisjoint(volumes)

    def user_of(self, volumes: Collection[str]) -> str | None:
        """Any pod that mounts one of these volumes. Others may keep using a `path`."""
        return next((name_of(pod) for pod in self.live_pods() if self.mounts_claim(pod["spec"], volumes)), None)

    def workloads_on(self, volumes: Collection[str]) -> list[Object]:
        """Those that mount one of these volumes. Only the pods of a StatefulSet name its claims."""

        def mounts(spec: Object) -> bool:
            return self.mounts_claim(spec, volumes) or mounts_path(spec, volumes)

        return [
            workload
            for workload in self.workloads()
            if not is_cron_job(workload)
            and any(map(mounts, [pod_spec(workload), *(pod["spec"] for pod in self.pods([workload]))]))
        ]

    def writing_pods(self, volumes: Mapping[str, str | None]) -> list[Object]:
        """Of any release, those that can write to these volumes. Each has its node, or None on shared storage."""

        def writes(pod: Object) -> bool:
            spec = with_writable_volumes(pod["spec"])
            paths = [name for name, node in volumes.items() if node in (None, spec["nodeName"])]
            is_neighbour = pod["metadata"]["namespace"] == self.namespace
            return mounts_path(spec, paths) or (is_neighbour and self.mounts_claim(spec, volumes))

        options = ["--all-namespaces"] if any(name.startswith("/") for name in volumes) else []
        return [pod for pod in self.live_pods(*options) if "nodeName" in pod["spec"] and writes(pod)]

    def images(self) -> dict[str, str]:
        """By container. Croft's own containers have "--" in their names, and are left out."""
        every = [one for workload in self.workloads() for one in containers(pod_spec(workload))]
        return {one["name"]: one["image"] for one in every if "--" not in one["name"]}

    def ready_pod(self, container: str) -> str | None:
        for pod in self.pods():
            if "deletionTimestamp" not in pod["metadata"] and any(
                one["name"] == container and one["ready"] for one in statuses(pod)
            ):
                return name_of(pod)
        return None
