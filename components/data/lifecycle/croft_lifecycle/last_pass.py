"""The pass of a backup that makes it consistent: the writers of its databases are paused or stopped meanwhile."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import NamedTuple

from . import scaling
from .archives import UPGRADE_SUFFIX
from .copier import CONCURRENT_CHANGE
from .errors import Failure, PauseFailed, RepositoryLocked
from .lease import Lease
from .passes import Passes
from .pause import Pause, deadline_seconds
from .recovery import Note
from .release import Release, is_cron_job, name_of, reference
from .safety import killed_during
from .settings import Settings, read_note
from .sources import Sources

# How often the pass is made, if another process takes Borg's lock each time.
MAX_ATTEMPTS = 3
# How often a pause is tried, before the stop takes its place.
PAUSE_ATTEMPTS = 2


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
    # Whether a conversion comes before Helm. The release then stays stopped for as long as the upgrade has its Lease.
    converts: bool = False


class Problem(NamedTuple):
    """Why a backup is not clean."""

    text: str
    advice: str


class LastPass:
    def __init__(
        self, settings: Settings, release: Release, lease: Lease, report: Callable[[str], None], upgrade: Upgrade | None
    ) -> None:
        self.settings, self.release, self.lease, self.report, self.upgrade = settings, release, lease, report, upgrade
        self.note = Note(settings, release, lease)
        self.problem: Problem | None = None
        self.may_stop = True
        self.paused_seconds = self.stopped_seconds = 0.0
        self.images: dict[str, str] = {}

    def forbid_stop(self, problem: Problem) -> None:
        self.may_stop, self.problem = False, problem

    def run(self, sources: Sources, passes: Passes) -> None:
        volumes = sources.exclusive("paused", "stopped", *(["live"] if self.upgrade else []))
        stopped = sources.exclusive("stopped") if self.may_stop else []
        paused = [] if self.upgrade else [name for name in volumes if name not in stopped]
        for _ in range(PAUSE_ATTEMPTS if paused else 0):
            try:
                return self.copy_when_unlocked(sources, passes, stopped, paused)
            except PauseFailed as failure:
                self.report(f"The pause of {self.release.name} has failed: {failure}.")
                self.await_next_attempt(sources)
        if self.may_stop:
            try:
                return self.copy_when_unlocked(sources, passes, volumes, [])
            except PauseFailed as failure:
                self.problem = self.unpaused_writers(failure)
            if self.upgrade:
                raise Failure(f"{self.problem.text}. {self.problem.advice}")
        else:
            assert self.problem
            self.problem = self.problem._replace(text=f"it could not be paused; {self.problem.text}")
        passes.begin_final(None)
        passes.final([part for part in passes.parts if part.needs_quiescing], self.comment(), is_quiesced=False)

    def unpaused_writers(self, failure: PauseFailed) -> Problem:
        return Problem(
            f"the other writers of its `path` could not be paused: {failure}",
            f"Stop them, or if the path has no database, make it `live` in backups.releases.{self.release.name}.volumes.",
        )

    def copy_when_unlocked(self, sources: Sources, passes: Passes, stopped: list[str], paused: list[str]) -> None:
        """A release that is down does not wait for Borg's lock. It runs again, and the next attempt waits meanwhile."""
        for attempt in range(1, MAX_ATTEMPTS + 1):
            try:
                return self.copy(sources, passes, stopped, paused)
            except RepositoryLocked:
                if attempt == MAX_ATTEMPTS:
                    raise
                self.report(f"The repository is locked, so {self.release.name} runs again until it is free.")
                self.await_next_attempt(sources)
            except Failure:
                passes.withdraw()
                raise

    def await_next_attempt(self, sources: Sources) -> None:
        """This fails if a repository cannot be reached, so that nothing is stopped in vain."""
        for repository in sources.repositories.all():
            repository.refresh()
        scaling.await_ready(self.release, 60)

    def copy(self, sources: Sources, passes: Passes, stopped: list[str], paused: list[str]) -> None:
        upgrade = self.upgrade
        # A stop ends only this release's pods, and other releases may write to a `path` too.
        paths = [name for name in stopped if name in sources.declared.paths and sources.modes[name] != "live"]
        with self.stopping(stopped):
            # The backup of an upgrade must exist when Helm begins, and a rename would prolong the stop.
            passes.begin_final(None if not upgrade else "" if upgrade.is_retry or self.problem else UPGRADE_SUFFIX)
            parts, comment = [part for part in passes.parts if upgrade or part.needs_quiescing], self.comment()
            libraries = [part for part in parts if part.key and not part.needs_quiescing]
            passes.final(libraries, comment, is_quiesced=True)
            with self.pausing(sources, [*paused, *paths], passes.expected_seconds()):
                passes.final([part for part in parts if part not in libraries], comment, is_quiesced=True)

    @contextmanager
    def stopping(self, volumes: list[str]) -> Iterator[None]:
        """Suspends the jobs, and stops the pods that mount these volumes, or all for an upgrade. That leaves them to Helm."""
        release, lease, upgrade = self.release, self.lease, self.upgrade
        # The first copy may have taken hours.
        present = release.cached()
        self.images = present.images()
        workloads = present.workloads() if upgrade else present.workloads_on(volumes)
        if not (upgrade or volumes or any(map(is_cron_job, present.workloads()))):
            yield
            return
        if workloads and (problem := scaling.deleted_claim_problem(present)):
            raise Failure(f"{problem}. {scaling.DELETED_CLAIM_ADVICE}")
        if workloads:
            self.report(f"Stopping {release.name}.")
        self.note.write()
        is_handed_over, stopped_at = False, time.monotonic()
        try:
            scaling.suspend_jobs(release, lease, scaling.BACKUP)
            stopped_at = time.monotonic()
            if workloads:
                only, pods = list(map(reference, workloads)), release.pods(workloads)
                self.note_killed(
                    killed_during(release, pods, lambda: scaling.scale_down(release, lease, scaling.BACKUP, only))
                )
            scaling.await_unused(release, volumes)
            yield
            if user := release.user_of(volumes):
                raise Failure(f"a pod has started while its volumes were copied: {user}")
            if upgrade and not upgrade.needs_running and not self.problem:
                scaling.hand_over(release, lease, upgrade.staying)
                self.note.write(is_handed_over=not upgrade.converts)
                is_handed_over = True
        finally:
            if not is_handed_over:
                self.start()
            if workloads:
                self.stopped_seconds += time.monotonic() - stopped_at

    @contextmanager
    def pausing(self, sources: Sources, volumes: list[str], expected_seconds: float) -> Iterator[None]:
        """Pauses the pods that can write to these volumes. Raises PauseFailed."""
        if not volumes:
            yield
            return
        present, nodes = self.release.cached(), sources.nodes_of(volumes)
        pods = present.writing_pods(nodes)
        deadline = deadline_seconds([*pods, *present.pods()], expected_seconds)
        pause = Pause(sources.readers, pods, deadline, sources.shared_folders(volumes))
        try:
            with pause.held():
                yield
        except Failure as failure:
            if CONCURRENT_CHANGE.search(str(failure)):
                raise PauseFailed(str(failure)) from None
            raise
        finally:
            self.paused_seconds += pause.seconds
        known = [pod["metadata"]["uid"] for pod in pods]
        for pod in self.release.writing_pods(nodes):
            if pod["metadata"]["uid"] not in known:
                raise PauseFailed(f"the pod {name_of(pod)} has started meanwhile")

    def allow_advice(self, allowance: str) -> str:
        return f"If this is intended, add `allow: [{allowance}]` to releases.{self.release.name}."

    def note_killed(self, containers: list[str]) -> None:
        if containers and "forced-stop" not in self.settings.releases[self.release.name].allow:
            killed = " ".join(containers)
            self.problem = Problem(
                f"{killed} did not stop within the stop timeout and was killed, so unsaved data are missing",
                f"Raise `stopTimeout` of {killed} (in a chart, terminationGracePeriodSeconds). {self.allow_advice('forced-stop')}",
            )

    def start(self) -> None:
        scaling.start(self.release, self.lease, scaling.UNATTENDED)
        self.note.remove()

    def comment(self) -> list[str]:
        """For components/data/backups/live/archive-comment.ts."""
        return [
            self.problem.text if self.problem else "",
            *[f"version {container} {image}" for container, image in (self.images or self.release.images()).items()],
            self.upgrade.recorded if self.upgrade else "",
            f"cache-version {read_note(self.settings.files['cache_version']) or 0}",
        ]
