"""The backup of a release: most is copied while it runs, the rest of its databases in a pause or stop, and then its libraries."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing

from . import scaling
from .archives import Archives
from .errors import Failure, RepositoryUnreachable
from .first_backup import continued_after_reboot
from .kubectl import wait_until
from .last_pass import LastPass, Problem, Upgrade
from .lease import Lease
from .locks import host_lock
from .masking import masked
from .passes import Passes
from .pods import NodeReaders, run_in_container
from .process import Runner
from .release import Release
from .repositories import Repositories
from .safety import unkept_data
from .settings import NOT_SET_UP, Settings
from .sources import Sources, clean_up

READY_SECONDS = 300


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
        self.last_pass = LastPass(settings, self.release, lease, report, upgrade)

    def run(self) -> None:
        """The caller has the Lease."""
        release = self.release
        if scaling.COMMAND in scaling.stopped_for(release):
            raise Failure(
                f"an interrupted restore, rollback, move or import has left {release.name} stopped; run that command again"
            )
        has_data = self.upgrade or self.declared.paths or release.volumes() or release.deleted_claims()
        if self.declared.may_be_stateless and not has_data:
            return self.note_stateless()
        was_ready = not release.unready()
        self.last_pass.start()
        if not self.back_up_with_lock():
            return self.note_stateless()
        if self.upgrade and not self.upgrade.needs_running:
            return
        paused, stopped = self.last_pass.paused_seconds, self.last_pass.stopped_seconds
        if not stopped:
            pause = f"; it was paused for {paused:.1f} s" if paused else ""
            return print(f"{release.name} is backed up, without a stop{pause}.")
        if was_ready and (unready := scaling.await_ready(release, READY_SECONDS)):
            raise Failure(
                f"its volumes are backed up, but it is not ready {READY_SECONDS} s after its restart: {', '.join(unready)}"
            )
        print(f"{release.name} is backed up; it was stopped for {stopped:.0f} s.")

    def back_up_with_lock(self) -> bool:
        """Returns whether it has anything to back up."""
        readers = NodeReaders(self.release.kubectl, self.settings.node)
        waiting = "Waiting for the backup or restore of another release."
        with host_lock(self.settings.files["lock"], lambda: self.report(waiting)):
            try:
                with closing(Repositories(self.settings, self.runner, readers)) as repositories:
                    return self.back_up(Sources(self.release.cached(), repositories))
            except RepositoryUnreachable as failure:
                raise Failure(
                    f"the connection to the backup server {self.settings.server} has failed: {failure}"
                ) from None
            finally:
                clean_up(Runner(self.settings.stall_seconds, lambda: None), readers)

    def note_stateless(self) -> None:
        """Without a note of sizes, `status` would take the claims in its namespace for this release's, and miss a backup."""
        note = self.settings.files["sizes"] / f"release@{self.release.name}"
        note.parent.mkdir(exist_ok=True)
        if not note.exists():
            note.write_text("nothing 0 0\n")
        print(f"{self.release.name} has no volume to back up.")

    def back_up(self, sources: Sources) -> bool:
        deleted = scaling.deleted_claim_problem(sources.release)
        if deleted and (self.upgrade or set(sources.release.deleted_claims()) - set(sources.volumes)):
            raise Failure(f"{deleted}. {scaling.DELETED_CLAIM_ADVICE}")
        parts, archives = sources.parts(), Archives(self.release.name, sources.repositories)
        if not parts:
            return False
        passes, last_pass = Passes(parts, archives), self.last_pass
        needs_quiescing = bool(self.upgrade) or any(part.needs_quiescing for part in parts)
        if deleted and needs_quiescing:
            last_pass.forbid_stop(
                Problem(f"it was copied without being stopped, since {deleted}", scaling.DELETED_CLAIM_ADVICE)
            )
        # The run of an upgrade has checked that, and knows which folders get a volume.
        elif not self.upgrade and (problem := self.unkept_data(sources)):
            last_pass.forbid_stop(problem)
        archives.begin([volume for part in parts for volume in part.volumes])
        new = passes.new_parts()
        with continued_after_reboot(self.settings, self.release.name, bool(new)):
            # Otherwise, a library's first copy would end days after that of its database.
            passes.draft(part for part in (parts if self.upgrade else new) if not part.needs_quiescing)
            failed_dump = self.run_dumps()
            passes.draft(part for part in parts if part.needs_quiescing)
        if needs_quiescing:
            last_pass.run(sources, passes)
        else:
            passes.begin_final(None)
        if not self.upgrade:
            passes.final([part for part in parts if not part.needs_quiescing], last_pass.comment(), is_quiesced=False)
        problem = self.publish(passes, failed_dump)
        # Good backups do not make way for a doubtful one.
        if problem:
            raise Failure(f"its backup is not clean: {problem.text}. {problem.advice}")
        if failed_dump:
            raise Failure(f"its volumes are backed up, but {failed_dump}")
        if not self.upgrade:
            archives.prune()
            for fault in sources.faults:
                raise Failure(
                    f"its volumes are backed up, but in backups.releases.{self.release.name}.volumes, {fault}"
                )
        return True

    def unkept_data(self, sources: Sources) -> Problem | None:
        if "writes-outside-volumes" in self.declared.allow:
            return None
        try:
            text = unkept_data(sources.release, self.settings, sources.readers)
        except Failure as failure:
            text = f"its containers could not be checked for them: {failure}"
        advice = (
            f"See docs/concepts/data.md#data-outside-volumes. {self.last_pass.allow_advice('writes-outside-volumes')}"
        )
        reason = "it was copied without being stopped, and lacks the data outside its volumes"
        return Problem(f"{reason}: {text}", advice) if text else None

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

    def publish(self, passes: Passes, failed_dump: str | None) -> Problem | None:
        problem = self.last_pass.problem
        if passes.unreadable and not problem:
            problem = Problem(f"a file could not be read: {min(passes.unreadable.values())}", "Check its disk.")
        if not self.upgrade:
            self.lease.renew()
        passes.publish(problem.text if problem else failed_dump)
        self.write_note("problems", "\n".join(problem or []))
        if not self.upgrade:
            self.write_note("downtime", f"{self.last_pass.paused_seconds + self.last_pass.stopped_seconds:.0f}")
            passes.archives.tidy()
        return problem

    def write_note(self, folder: str, text: str) -> None:
        """For `croft status`."""
        note = self.settings.files[folder] / self.release.name
        note.parent.mkdir(exist_ok=True)
        if text:
            note.write_text(f"{text}\n")
        else:
            note.unlink(missing_ok=True)
