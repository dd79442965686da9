"""Stops and starts a release.

A stopped workload has an annotation with its former replicas and the reason, "2 backup", and a suspended CronJob one with the
reason alone. It is written in the same request, so whatever is killed, the next operation knows what to start.
"""

from __future__ import annotations

from collections.abc import Collection

from .errors import Failure
from .kubectl import Object, wait_until
from .lease import Lease, annotation
from .release import JOB_LABEL, Release, is_cron_job, labels_of, name_of, owners_of, reference, statuses

ANNOTATION = "croft.internal/held"
# See components/releases/upgrade/postgres/pod.ts.
CONVERSION_LABEL = "croft.internal/conversion-of"

# A command may have left the data half written, so nothing starts such a release unattended.
COMMAND = "command"
BACKUP = "backup"
UPGRADE = "upgrade"
RESTART = "restart"
UNATTENDED = (BACKUP, UPGRADE, RESTART)


def reason_of(workload: Object) -> str:
    return annotation(workload, ANNOTATION).rpartition(" ")[2]


def is_stopped(workload: Object) -> bool:
    return bool(workload["spec"].get("suspend") if is_cron_job(workload) else workload["spec"]["replicas"] == 0)


def wanted_replicas(workload: Object) -> int:
    return int(workload["spec"]["replicas"] or annotation(workload, ANNOTATION).partition(" ")[0] or 0)


def stopped_for(release: Release) -> set[str]:
    return {reason_of(one) for one in release.workloads() if is_stopped(one)} - {""}


def update(release: Release, workload: Object, note: str | None, **spec: object) -> None:
    release.kubectl.patch(
        release.namespace, reference(workload), {"metadata": {"annotations": {ANNOTATION: note}}, "spec": spec}
    )


def open_runs(release: Release) -> dict[str, bool]:
    """The runs of its jobs that have not ended, and whether a container of each is running."""
    # First those that have no pod yet, so that none slips between the two lists.
    cron_jobs = {reference(one) for one in release.workloads()}
    jobs = [
        job
        for job in release.kubectl.items(release.namespace, "jobs")
        if labels_of(job).get(JOB_LABEL) == release.name or cron_jobs.intersection(owners_of(job))
    ]
    runs = {name_of(job): False for job in jobs if "startTime" not in job["status"]}
    for pod in release.live_pods():
        if labels_of(pod).get(JOB_LABEL) == release.name or labels_of(pod).get("job-name", "") in map(name_of, jobs):
            runs[labels_of(pod)["job-name"]] = any("running" in one["state"] for one in statuses(pod))
    return runs


def suspend_jobs(release: Release, lease: Lease, reason: str) -> None:
    """Returns when their runs have ended."""
    cron_jobs = list(filter(is_cron_job, release.workloads()))
    if not cron_jobs:
        return
    lease.renew()
    for one in cron_jobs:
        # Otherwise the inventory has paused it.
        if reason_of(one) or not is_stopped(one):
            update(release, one, reason, suspend=True)
    if wait_until(300, lambda: not open_runs(release)):
        return
    # A run that cannot start, such as for lack of its image, would block every backup, and the rollback that repairs it.
    for run, is_running in open_runs(release).items():
        if not is_running:
            release.kubectl.patch(release.namespace, f"job/{run}", {"spec": {"activeDeadlineSeconds": 1}})
    wait_until(3300, lambda: not open_runs(release))
    for run in open_runs(release):
        advice = f"wait for it, or end it with `npx croft kubectl -- -n {release.namespace} delete job/{run}`"
        raise Failure(f"the run {run} of a job has not ended within an hour; {advice}")


def begin_scale_down(release: Release, lease: Lease, reason: str, only: Collection[str] | None = None) -> list[Object]:
    """Returns the workloads, whose pods may still run. `only` has references, like "Deployment/db"."""
    lease.renew()
    workloads = [workload for workload in release.workloads() if only is None or reference(workload) in only]
    for one in workloads:
        if not is_cron_job(one) and wanted_replicas(one):
            update(release, one, f"{wanted_replicas(one)} {reason}", replicas=0)
    return workloads


def scale_down(release: Release, lease: Lease, reason: str, only: Collection[str] | None = None) -> None:
    """Returns when its pods have ended. The jobs must be suspended first, since they may need these pods."""
    workloads = begin_scale_down(release, lease, reason, only)
    seconds = 120 + max(
        (pod["spec"].get("terminationGracePeriodSeconds", 30) for pod in release.pods(workloads)), default=0
    )
    if not wait_until(seconds, lambda: not release.pods(workloads), 0.2):
        raise Failure(f"its pods have not ended within {seconds} s: {', '.join(map(name_of, release.pods(workloads)))}")


def await_unused(release: Release, volumes: Collection[str]) -> None:
    """A Job may be about to end."""
    if not wait_until(60, lambda: release.user_of(volumes) is None):
        raise Failure(f"its volumes are in use by a pod that did not stop with it: {release.user_of(volumes)}")


def hand_over(release: Release, lease: Lease, staying: Collection[str]) -> None:
    """Leaves the stopped release to Helm. `staying` are the workloads that the new revision declares stopped."""
    lease.renew()
    for one in release.workloads():
        if reason_of(one) == BACKUP:
            update(
                release,
                one,
                None if reference(one) in staying else annotation(one, ANNOTATION).replace(BACKUP, UPGRADE),
            )


def start(release: Release, lease: Lease, reasons: Collection[str]) -> None:
    """Starts what was stopped for one of these reasons."""
    stopped = [one for one in release.workloads() if reason_of(one) in reasons]
    if not stopped:
        return
    lease.renew()
    # The server of an interrupted conversion would share its files with the one that starts.
    may_convert = any(reason_of(one) in (UPGRADE, COMMAND) for one in stopped)
    for pod in release.kubectl.items(release.namespace, "pods") if may_convert else []:
        if labels_of(pod).get(CONVERSION_LABEL) == release.name:
            release.kubectl.run(release.namespace, "delete", f"pod/{name_of(pod)}", "--ignore-not-found", timeout=120)
    for one in stopped:
        if not is_cron_job(one):
            update(release, one, None, replicas=wanted_replicas(one))
    if cron_jobs := list(filter(is_cron_job, stopped)):
        # Kubernetes at once makes up for a run that was due meanwhile, which would fail without the release's database. But a
        # release that does not become ready must not keep its jobs suspended.
        await_ready(release, 120)
        lease.renew()
        for one in cron_jobs:
            update(release, one, None, suspend=False)


def await_ready(release: Release, seconds: float) -> list[str]:
    """Returns what is not ready at the timeout."""
    return [] if wait_until(seconds, lambda: not release.unready()) else release.unready()


def deleted_claim_problem(release: Release) -> str | None:
    claims = release.deleted_claims()
    return f"its PersistentVolumeClaim {claims[0]} was deleted, so it could not start again" if claims else None


DELETED_CLAIM_ADVICE = "Run `npx croft up`, which recreates the claim with its data."


def refuse_deleted_claim(release: Release) -> None:
    if release.pods() and (problem := deleted_claim_problem(release)):
        raise Failure(f"{release.name} was not stopped: {problem}. {DELETED_CLAIM_ADVICE}")


def stop_for_command(release: Release, lease: Lease, volumes: Collection[str]) -> None:
    refuse_deleted_claim(release)
    for name, claim in release.claims().items():
        for other in claim.running if name in volumes else []:
            if (
                other.startswith(("Deployment/", "StatefulSet/"))
                and release.kubectl.get(release.namespace, other)["spec"]["replicas"]
            ):
                scale = f"npx croft kubectl -- -n {release.namespace} scale {other} --replicas 0"
                advice = f"run `{scale}` first, and scale it up afterwards"
                raise Failure(f"{release.name} was not stopped, since {other} also mounts its claim {name}; {advice}")
    suspend_jobs(release, lease, COMMAND)
    scale_down(release, lease, COMMAND)
    await_unused(release, volumes)
