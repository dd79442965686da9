from __future__ import annotations

import copy
import json
import unittest
from unittest import mock

from croft_lifecycle.errors import ApiError
from croft_lifecycle.kubectl import Kubectl, Object
from croft_lifecycle.lease import Lease
from croft_lifecycle.release import HELM_RELEASE, JOB_LABEL, Release, reference
from croft_lifecycle.scaling import ANNOTATION

KINDS = {"pvc": "persistentvolumeclaims"}


class FakeKubectl(Kubectl):
    """Keeps objects in memory. No controller runs."""

    def __init__(self) -> None:
        super().__init__("127.0.0.1:6443")
        self.objects: dict[str, Object] = {}
        self.is_down = False

    def add(self, *items: Object) -> None:
        self.objects.update({reference(item).lower(): item for item in items})

    def run(self, namespace: str, *arguments: str, stdin: str = "", timeout: float = 30) -> str:
        verb, name = arguments[0], arguments[1].lower()
        if self.is_down:
            raise ApiError("connection refused")
        if verb == "get" and "/" in name:
            return json.dumps(self.objects[name])
        if verb == "get":
            return json.dumps(
                {
                    "items": [
                        one
                        for one in self.objects.values()
                        if f"{one['kind'].lower()}s" in KINDS.get(name, name).split(",")
                    ]
                }
            )
        if verb == "delete":
            del self.objects[name]
        elif verb == "patch":
            merge(self.objects[name], json.loads(arguments[-1]))
        else:
            item = json.loads(stdin)
            version = self.objects.get(reference(item).lower(), {}).get("metadata", {}).get("resourceVersion", 0)
            if item["metadata"].get("resourceVersion", 0) != version:
                raise ApiError(f"Error from server ({'AlreadyExists' if verb == 'create' else 'Conflict'})")
            item["metadata"]["resourceVersion"] = version + 1
            self.add(item)
        return ""


def merge(target: Object, patch: Object) -> None:
    """RFC 7386."""
    for key, value in patch.items():
        if value is None:
            target.pop(key, None)
        elif isinstance(value, dict):
            merge(target.setdefault(key, {}), value)
        else:
            target[key] = copy.deepcopy(value)


def item(kind: str, name: str, release: str = "wiki", labels: Object | None = None, **fields: Object) -> Object:
    metadata = {"name": name, "labels": labels or {}, "annotations": {HELM_RELEASE: release}}
    return {"kind": kind, "metadata": metadata, "spec": {}, "status": {}, **fields}


def workload(name: str, replicas: int, kind: str = "Deployment", release: str = "wiki", **pod: object) -> Object:
    spec = {
        "replicas": replicas,
        "selector": {"matchLabels": {"app": name}},
        "template": {"spec": {"containers": [], **pod}},
    }
    return item(kind, name, release, spec=spec)


def cron_job(name: str, suspend: bool = False, is_of_chart: bool = False) -> Object:
    spec = {"suspend": suspend, "jobTemplate": workload(name, 1)}
    return item("CronJob", name, labels={} if is_of_chart else {JOB_LABEL: "wiki"}, spec=spec)


def run_pod(job: str, state: str) -> Object:
    return item(
        "Pod", job, labels={JOB_LABEL: "wiki", "job-name": job}, status={"containerStatuses": [{"state": {state: {}}}]}
    )


class ClusterTest(unittest.TestCase):
    """Sleeping only advances the clock of timeouts, and calls `on_sleep`."""

    def setUp(self) -> None:
        self.kubectl = FakeKubectl()
        self.release, self.lease = Release(self.kubectl, "wiki", "web"), Lease(self.kubectl, "wiki")
        self.lease.try_acquire("backup")
        self.now = 0.0
        self.on_sleep = mock.Mock()
        patcher = mock.patch.multiple("time", sleep=self.sleep, monotonic=lambda: self.now)
        patcher.start()
        self.addCleanup(patcher.stop)

    def sleep(self, seconds: float) -> None:
        self.now += seconds
        self.on_sleep()

    def states(self) -> list[str]:
        """The replicas or `suspend` of each workload, and its annotation."""
        listed = self.kubectl.items("web", "deployments,cronjobs")
        return [
            f"{one['spec'].get('replicas', one['spec'].get('suspend'))} {one['metadata']['annotations'].get(ANNOTATION, '')}".strip()
            for one in listed
        ]
