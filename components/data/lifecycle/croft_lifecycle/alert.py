"""The metrics behind the alerts about a release, for the node exporter's textfile collector."""

import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

FOLDER = Path("/var/lib/prometheus/node-exporter")


class Alert(NamedTuple):
    file: str
    metric: str
    # Several files have one metric, and the collector requires the same help text in all of them.
    help: str

    def path(self, release: str) -> Path:
        return FOLDER / f"croft-{self.file}-{release}.prom"


STALLED = Alert("stalled", "croft_operation_stalled_seconds", "When an operation on a release has stalled.")
BACKUP_FAILED = Alert(
    "failed", "croft_release_backup_failed_seconds", "When the nightly backup of a release has failed."
)


def raise_alert(release: str, operation: str, alert: Alert = STALLED) -> None:
    # The host may have no exporter, or a full disk.
    with suppress(OSError):
        draft = alert.path(release).with_suffix(".new")
        sample = f'{alert.metric}{{release="{release}",operation="{operation}"}} {int(time.time())}'
        draft.write_text(f"# HELP {alert.metric} {alert.help}\n{sample}\n")
        draft.replace(alert.path(release))


def clear_alert(release: str, alert: Alert = STALLED) -> None:
    alert.path(release).unlink(missing_ok=True)
