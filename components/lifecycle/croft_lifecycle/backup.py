"""The backup of a release: most is copied while it runs, and the rest while it is stopped."""

from __future__ import annotations

import fcntl
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import NamedTuple

from . import scaling
from .archives import Archives
from .errors import Failure, RepositoryLocked
from .kubectl import wait_until
from .lease import Lease
from .pods import NodeReaders, run_in_container
from .process import Runner
from .recovery import Note
from .release import Release
from .safety import killed_during, misplaced_data
from .settings import NOT_SET_UP, Settings
from .sources import Sources, clean_up

# How often the release is stopped, if another process takes Borg's lock each time.
MAX_ATTEMPTS = 3
READY_SECONDS = 300


@dataclass(frozen=True)
class Upgrade:
    # Whether a new version may have touched the data already. The backup for a rollback then stays the one that it is.
    is_retry: bool
    # Further lines for the archive's comment.
    recorded: str
    # Whether the release has to run when Helm begins.
    needs_running: bool
    # The workloads that the new revision declares stopped.
    staying: list[str]


class Problem(NamedTuple):
    """Why a backup is not clean."""

    text: str
    advice: str


@contextmanager
def host_lock(settings: Settings, on_wait: Callable[[], None]) -> Iterator[None]:
    """The releases share a repository and a staging folder. Whoever has this lock waits for no Lease, and has a watchdog."""
    with settings.files["lock"].open("w") as file:
        notice = threading.Timer(3, on_wait)
        notice.start()
        try:
            fcntl.flock(file, fcntl.LOCK_EX)
        finally:
            notice.cancel()
        yield


class Backup:
    def __init__(
        self, settings: Settings, lease: Lease, report: Callable[[str], None], upgrade: Upgrade | None = None
    ) -> None:
        if lease.release not in settings.releases:
            raise Failure(NOT_SET_UP)
        self.settings, self.lease, self.report, self.upgrade = settings, lease, report, upgrade
        self.declared = settings.releases[lease.release]
        self.release = Release(lease.kubectl, lease.release, self.declared.namespace)
        self.runner = Runner(settings.stall_seconds, lease.raise_if_lost)
        self.archives = Archives(settings, lease.release, self.runner)
        self.note = Note(settings, self.release, lease)
        self.problem: Problem | None = None
        self.downtime = 0.0

    def run(self) -> None:
        """The caller has the Lease."""
        release = self.release
        if scaling.COMMAND in scaling.stopped_for(release):
            raise Failure(
                f"an interrupted restore, rollback, move or import has left {release.name} stopped; run that command again"
            )
        if self.declared.may_be_stateless and not (self.upgrade or release.volumes() or release.deleted_claims()):
            return self.note_stateless()
        was_ready = not release.unready()
        self.start()
        readers = NodeReaders(release.kubectl)
        with host_lock(self.settings, lambda: self.report("Waiting for the backup or restore of another release.")):
            try:
                self.back_up(Sources(self.settings, release, self.runner, readers))
            finally:
                clean_up(Runner(self.settings.stall_seconds, lambda: None), readers)
        if self.upgrade and not self.upgrade.needs_running:
            return
        if was_ready and (unready := scaling.await_ready(release, READY_SECONDS)):
            raise Failure(
                f"its volumes are backed up, but it is not ready {READY_SECONDS} s after its restart: {', '.join(unready)}"
            )
        print(f"{release.name} is backed up; it was stopped for {self.downtime:.0f} s.")

    def note_stateless(self) -> None:
        """Without a note of sizes, `status` would take the claims in its namespace for this release's, and miss a backup."""
        note = self.settings.files["sizes"] / f"release@{self.release.name}"
        note.parent.mkdir(exist_ok=True)
        if not note.exists():
            note.write_text("nothing 0 0\n")
        print(f"{self.release.name} has no volume to back up.")

    def back_up(self, sources: Sources) -> None:
        if set(self.release.deleted_claims()) - set(sources.volumes):
            raise Failure(f"{scaling.deleted_claim_problem(self.release)}. {scaling.DELETED_CLAIM_ADVICE}")
        sources.prepare()
        # Before a dump fills the empty volume.
        risk = self.deleted_claim() or self.misplaced_data(sources)
        if risk and self.upgrade:
            raise Failure(f"{risk.text}. {risk.advice}")
        failed_dump = self.run_dumps()
        if self.declared.before:
            sources.fetch_running()
        if risk:
            self.problem = Problem(f"it was copied without being stopped, since {risk.text}", risk.advice)
            self.archives.begin()
            self.publish(self.copy(sources, is_running=True))
        else:
            self.copy_with_retries(sources)
        # Good backups do not make way for a doubtful one.
        if self.problem:
            raise Failure(f"its backup is not clean: {self.problem.text}. {self.problem.advice}")
        if failed_dump:
            raise Failure(f"its volumes are backed up, but {failed_dump}")
        if not self.upgrade:
            self.archives.prune()

    def allow_advice(self, allowance: str) -> str:
        return f"If this is intended, add `allow: [{allowance}]` to releases.{self.release.name}."

    def deleted_claim(self) -> Problem | None:
        text = scaling.deleted_claim_problem(self.release)
        return Problem(text, scaling.DELETED_CLAIM_ADVICE) if text else None

    def misplaced_data(self, sources: Sources) -> Problem | None:
        text = misplaced_data(sources)
        advice = (
            f'See "A volume at the wrong path" in docs/data-safety.md. {self.allow_advice("writes-outside-volumes")}'
        )
        return Problem(f"a stop could erase data: {text}", advice) if text else None

    def run_dumps(self) -> str | None:
        """Runs the commands of `before`. Returns why one has failed, since the files are worth having without a dump too."""
        release, failure = self.release, None
        for container, script in self.declared.before.items():
            if not self.upgrade:
                wait_until(180, lambda: release.ready_pod(container))
            pod = release.ready_pod(container)
            error: str | None = None if self.upgrade else "no container of this name is ready"
            if pod:
                error = run_in_container(release.kubectl, release.namespace, pod, container, script)
            if error is not None:
                failure = f"`before` has failed in {container}: {' '.join(error.splitlines()[-2:])}"
        if not self.upgrade:
            return failure
        # The upgrade may be what repairs a release, so only the dumps of one that works have to succeed.
        if failure and not self.upgrade.is_retry and not release.unready():
            raise Failure(failure)
        return None

    def copy_with_retries(self, sources: Sources) -> None:
        """A stopped release does not wait for Borg's lock. It starts again, and the next attempt waits while it runs."""
        self.archives.begin()
        copied = int(time.time())
        self.copy(sources, is_running=True)
        for attempt in range(1, MAX_ATTEMPTS + 1):
            try:
                draft = self.copy_stopped(sources, copied)
                break
            except RepositoryLocked:
                if attempt == MAX_ATTEMPTS:
                    raise
                self.report(f"The repository is locked, so {self.release.name} runs again until it is free.")
                self.archives.delete_drafts("still")
                scaling.await_ready(self.release, 60)
        if draft:
            self.publish(draft)

    def copy_stopped(self, sources: Sources, copied: int) -> str | None:
        """Returns the draft with the release started again, or None if it is published and the release is left to Helm."""
        release, lease = self.release, self.lease
        # The first copy may have taken hours.
        if risk := self.deleted_claim():
            raise Failure(f"{risk.text}. {risk.advice}")
        self.note.write()
        is_handed_over, stopped_at = False, time.monotonic()
        try:
            scaling.suspend_jobs(release, lease, scaling.BACKUP)
            stopped_at = time.monotonic()
            self.archives.may_wait = False
            self.note_killed(killed_during(release, lambda: scaling.scale_down(release, lease, scaling.BACKUP)))
            scaling.await_unused(release, sources.exclusive)
            sources.fetch_stopped(copied)
            draft = self.copy(sources, is_running=False)
            if user := release.user_of(sources.exclusive):
                raise Failure(f"a pod has started while its volumes were copied: {user}")
            if not self.upgrade or self.upgrade.needs_running or self.problem:
                return draft
            self.publish(draft)
            scaling.hand_over(release, lease, self.upgrade.staying)
            self.note.write(is_handed_over=True)
            is_handed_over = True
            return None
        finally:
            self.archives.may_wait = True
            if not is_handed_over:
                self.start()
            self.downtime += time.monotonic() - stopped_at

    def note_killed(self, containers: list[str]) -> None:
        if containers and "forced-stop" not in self.declared.allow:
            killed = " ".join(containers)
            self.problem = Problem(
                f"{killed} did not stop within the stop timeout and was killed, so unsaved data are missing",
                f"Raise `stopTimeout` of {killed} (in a chart, terminationGracePeriodSeconds). {self.allow_advice('forced-stop')}",
            )

    def start(self) -> None:
        scaling.start(self.release, self.lease, scaling.UNATTENDED)
        self.note.remove()

    def copy(self, sources: Sources, is_running: bool) -> str:
        versions = [f"version {container} {image}" for container, image in self.release.images().items()]
        comment = [self.problem.text if self.problem else "", *versions, self.upgrade.recorded if self.upgrade else ""]
        changing = [name for name in sources.volumes if name not in sources.exclusive]
        paths = [*sources.paths, *sources.secrets()]
        return self.archives.create_draft(sources.folder, paths, comment, is_running, changing)

    def publish(self, draft: str) -> None:
        self.lease.renew()
        self.archives.publish(
            draft, for_rollback=self.upgrade is not None and not self.upgrade.is_retry and not self.problem
        )
        note = self.settings.files["problems"] / self.release.name
        note.parent.mkdir(exist_ok=True)
        if self.problem:
            note.write_text("\n".join(self.problem) + "\n")
        else:
            note.unlink(missing_ok=True)
