"""Replaces the pods of a release.

It is a stop and a start, because a rolling update of a StatefulSet waits for the pod that hangs, and that of a Deployment may give
a volume two writers. The runs of jobs are not waited for, since they may be waiting for what hangs.
"""

from __future__ import annotations

from .errors import Failure
from .kubectl import Object, wait_until
from .lease import Lease
from .release import Release, is_cron_job, name_of, owners_of, reference, release_of
from .scaling import RESTART, is_stopped, refuse_deleted_claim, scale_down, start


def restart(release: Release, lease: Lease, seconds: float) -> bool:
    """Returns whether it has anything to restart. `seconds` is the timeout for the pods of DaemonSets."""
    daemons = daemon_pods(release)
    if not daemons and all(is_cron_job(one) or is_stopped(one) for one in release.workloads()):
        return False
    refuse_deleted_claim(release)
    try:
        scale_down(release, lease, RESTART)
    finally:
        start(release, lease, [RESTART])
    if daemons:
        replace_daemons(release, lease, daemons, seconds)
    return True


def daemon_pods(release: Release) -> list[Object]:
    listed = release.kubectl.items(release.namespace, "daemonsets")
    own = {reference(one) for one in listed if release_of(one) == release.name}
    return [pod for pod in release.live_pods() if own.intersection(owners_of(pod))]


def is_ready(pod: Object) -> bool:
    return any(one["type"] == "Ready" and one["status"] == "True" for one in pod["status"].get("conditions", []))


def replace_daemons(release: Release, lease: Lease, pods: list[Object], seconds: float) -> None:
    """A DaemonSet cannot be scaled."""
    old = set(map(name_of, pods))

    def count_ready() -> int:
        return sum(is_ready(pod) for pod in daemon_pods(release) if name_of(pod) not in old)

    lease.renew()
    release.kubectl.run(release.namespace, "delete", *map(reference, pods), "--ignore-not-found", "--wait=false")
    if not wait_until(seconds, lambda: count_ready() >= len(old)):
        advice = f"`npx croft kubectl -- -n {release.namespace} get pods` may say why"
        raise Failure(f"its DaemonSets have {count_ready()} of {len(old)} new pods ready after {seconds} s. {advice}")
