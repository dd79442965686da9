"""What runs without a workstation: `backup-releases.sh [RELEASE | --resume]`."""

from __future__ import annotations

from collections.abc import Callable

from .alert import BACKUP_FAILED, clear_alert, raise_alert
from .backup import Backup
from .errors import Failure
from .first_backup import continue_first_backups
from .kubectl import Kubectl, wait_until
from .lease import Lease
from .locks import host_lock
from .pods import NodeReaders
from .process import Runner
from .recovery import recover
from .settings import Settings
from .sources import clean_up
from .watchdog import Stalled


def back_up(settings: Settings, kubectl: Kubectl, release: str, report: Callable[[str], None]) -> None:
    lease = Lease(kubectl, release)
    backup = Backup(settings, lease, report)
    # A host that was off makes up for its night while it boots.
    if not wait_until(300, lambda: kubectl.run("default", "get", "--raw", "/readyz")):
        raise Failure("timed out waiting for the cluster")
    lease.acquire("backup", report)
    try:
        with lease.renewing():
            backup.run()
        clear_alert(release)
        clear_alert(release, BACKUP_FAILED)
    except Stalled:
        raise_alert(release, "backup")
        raise
    finally:
        lease.free()


def back_up_all(settings: Settings, kubectl: Kubectl, report: Callable[[str], None]) -> None:
    """A failure does not keep the other releases from their backups. The error is one line, which a preview shows."""
    if settings.files["cluster_only"].exists():
        return settings.files["cluster_only"].unlink()
    failures = []
    for release in settings.releases:
        try:
            back_up(settings, kubectl, release, report)
        except Exception as failure:
            failures.append(f"release {release}: {' '.join(str(failure).splitlines())}")
            print(failures[-1])
            raise_alert(release, "backup", BACKUP_FAILED)
    if failures:
        # With a bracket at its end, it would pass for a line of a stack trace.
        raise Failure(f"error: {'; '.join(failures).rstrip('.')}.")


def resume(settings: Settings, kubectl: Kubectl) -> None:
    recover(settings, kubectl)
    continue_first_backups(settings, kubectl)
    with host_lock(settings.files["lock"], lambda: None):
        clean_up(Runner(settings.stall_seconds, lambda: None), NodeReaders(kubectl, settings.node))
