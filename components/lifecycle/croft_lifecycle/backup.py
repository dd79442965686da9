"""The backup of a release: most is copied while it runs, the rest of its databases while it is stopped, and then its libraries."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from typing import NamedTuple

from . import scaling
from .archives import UPGRADE_SUFFIX, Archives
from .errors import Failure, RepositoryLocked
from .first_backup import continued_after_reboot
from .kubectl import wait_until
from .lease import Lease
from .locks import host_lock
from .masking import masked
from .passes import Passes
from .pods import NodeReaders, run_in_container
from .process import Runner
from .recovery import Note
from .release import Release
from .repositories import Repositories
from .safety import killed_during, misplaced_data
from .settings import NOT_SET_UP, Settings, read_note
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
    # Whether a conversion comes before Helm. The release then stays stopped for as long as the upgrade has its Lease.
    converts: bool = False


class Problem(NamedTuple):
    """Why a backup is not clean."""

    text: str
    advice: str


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
        self.note = Note(settings, self.release, lease)
        self.problem: Problem | None = None
        self.downtime = 0.0
        self.images: dict[str, str] = {}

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
        waiting = "Waiting for the backup or restore of another release."
        with host_lock(self.settings.files["lock"], lambda: self.report(waiting)):
            try:
                with closing(Repositories(self.settings, self.runner, readers)) as repositories:
                    self.back_up(Sources(release.cached(), repositories))
            finally:
                clean_up(Runner(self.settings.stall_seconds, lambda: None), readers)
        if self.upgrade and not self.upgrade.needs_running:
            return
        if not self.downtime:
            return print(f"{release.name} is backed up, without a stop.")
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
        if set(sources.release.deleted_claims()) - set(sources.volumes):
            raise Failure(f"{scaling.deleted_claim_problem(self.release)}. {scaling.DELETED_CLAIM_ADVICE}")
        parts, archives = sources.parts(), Archives(self.release.name, sources.repositories)
        passes = Passes(parts, archives)
        needs_stop = bool(self.upgrade) or any(part.needs_stop for part in parts)
        # Before a dump fills the empty volume.
        risk = needs_stop and (self.deleted_claim(sources.release) or self.misplaced_data(sources))
        if risk and self.upgrade:
            raise Failure(f"{risk.text}. {risk.advice}")
        archives.begin([volume for part in parts for volume in part.volumes])
        new = passes.new_parts()
        with continued_after_reboot(self.settings, self.release.name, bool(new)):
            # Otherwise, a library's first copy would end days after that of its database.
            passes.draft(part for part in (parts if self.upgrade else new) if not part.needs_stop)
            failed_dump = self.run_dumps()
            passes.draft(part for part in parts if part.needs_stop and not risk)
        if risk:
            self.problem = Problem(f"it was copied without being stopped, since {risk.text}", risk.advice)
        if needs_stop and not risk:
            self.stop_with_retries(sources, passes)
        else:
            passes.begin_final(None)
            passes.final([part for part in parts if part.needs_stop], self.comment(), in_stop=False)
        if not self.upgrade:
            passes.final([part for part in parts if not part.needs_stop], self.comment(), in_stop=False)
        self.publish(passes, failed_dump)
        # Good backups do not make way for a doubtful one.
        if self.problem:
            raise Failure(f"its backup is not clean: {self.problem.text}. {self.problem.advice}")
        if failed_dump:
            raise Failure(f"its volumes are backed up, but {failed_dump}")
        if not self.upgrade:
            archives.prune()
            for fault in sources.faults:
                raise Failure(
                    f"its volumes are backed up, but in backups.releases.{self.release.name}.volumes, {fault}"
                )

    def allow_advice(self, allowance: str) -> str:
        return f"If this is intended, add `allow: [{allowance}]` to releases.{self.release.name}."

    def deleted_claim(self, release: Release) -> Problem | None:
        text = scaling.deleted_claim_problem(release)
        return Problem(text, scaling.DELETED_CLAIM_ADVICE) if text else None

    def misplaced_data(self, sources: Sources) -> Problem | None:
        text = misplaced_data(self.release, sources)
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
                failure = f"`before` has failed in {container}: {' '.join(masked(release, error).splitlines()[-2:])}"
        if not self.upgrade:
            return failure
        # The upgrade may be what repairs a release, so only the dumps of one that works have to succeed.
        if failure and not self.upgrade.is_retry and not release.unready():
            raise Failure(failure)
        return None

    def stop_with_retries(self, sources: Sources, passes: Passes) -> None:
        """A stopped release does not wait for Borg's lock. It starts again, and the next attempt waits while it runs."""
        for attempt in range(1, MAX_ATTEMPTS + 1):
            try:
                return self.copy_stopped(sources, passes)
            except RepositoryLocked:
                if attempt == MAX_ATTEMPTS:
                    raise
                self.report(f"The repository is locked, so {self.release.name} runs again until it is free.")
                for repository in sources.repositories.all():
                    repository.refresh()
                scaling.await_ready(self.release, 60)
            except Failure:
                passes.withdraw()
                raise

    def copy_stopped(self, sources: Sources, passes: Passes) -> None:
        """Returns with the release started again, or left to Helm."""
        release, lease, upgrade = self.release, self.lease, self.upgrade
        # The first copy may have taken hours.
        present = release.cached()
        if risk := self.deleted_claim(present):
            raise Failure(f"{risk.text}. {risk.advice}")
        exclusive = sources.exclusive("stopped", "live") if upgrade else sources.exclusive("stopped")
        self.images = present.images()
        self.report(f"Stopping {release.name}.")
        self.note.write()
        is_handed_over, stopped_at = False, time.monotonic()
        try:
            scaling.suspend_jobs(release, lease, scaling.BACKUP)
            stopped_at = time.monotonic()
            self.note_killed(killed_during(release, lambda: scaling.scale_down(release, lease, scaling.BACKUP)))
            scaling.await_unused(release, exclusive)
            # The backup of an upgrade must exist when Helm begins, and a rename would prolong the stop.
            passes.begin_final(None if not upgrade else "" if upgrade.is_retry or self.problem else UPGRADE_SUFFIX)
            passes.final([part for part in passes.parts if upgrade or part.needs_stop], self.comment(), in_stop=True)
            if user := release.user_of(exclusive):
                raise Failure(f"a pod has started while its volumes were copied: {user}")
            if upgrade and not upgrade.needs_running and not self.problem:
                scaling.hand_over(release, lease, upgrade.staying)
                self.note.write(is_handed_over=not upgrade.converts)
                is_handed_over = True
        finally:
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

    def comment(self) -> list[str]:
        """For components/backups/live/archive-comment.ts."""
        return [
            self.problem.text if self.problem else "",
            *[f"version {container} {image}" for container, image in (self.images or self.release.images()).items()],
            self.upgrade.recorded if self.upgrade else "",
            f"cache-version {read_note(self.settings.files['cache_version']) or 0}",
        ]

    def publish(self, passes: Passes, failed_dump: str | None) -> None:
        if passes.unreadable and not self.problem:
            self.problem = Problem(f"a file could not be read: {min(passes.unreadable.values())}", "Check its disk.")
        if not self.upgrade:
            self.lease.renew()
        passes.publish(self.problem.text if self.problem else failed_dump)
        self.write_note("problems", "\n".join(self.problem or []))
        if not self.upgrade:
            self.write_note("downtime", f"{self.downtime:.0f}")
            passes.archives.tidy()

    def write_note(self, folder: str, text: str) -> None:
        """For `croft status`."""
        note = self.settings.files[folder] / self.release.name
        note.parent.mkdir(exist_ok=True)
        if text:
            note.write_text(f"{text}\n")
        else:
            note.unlink(missing_ok=True)
