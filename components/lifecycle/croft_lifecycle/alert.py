"""The metric behind the alert OperationStalled, for the node exporter's textfile collector."""

import time
from pathlib import Path

FOLDER = Path("/var/lib/prometheus/node-exporter")
METRIC = "croft_operation_stalled_seconds"


def metric_file(release: str) -> Path:
    return FOLDER / f"croft-stalled-{release}.prom"


def raise_alert(release: str, operation: str) -> None:
    if FOLDER.is_dir():
        draft = metric_file(release).with_suffix(".new")
        sample = f'{METRIC}{{release="{release}",operation="{operation}"}} {int(time.time())}'
        # Several files have this metric, and the collector requires the same help text in all of them.
        draft.write_text(f"# HELP {METRIC} When an operation on a release has stalled.\n{sample}\n")
        draft.replace(metric_file(release))


def clear_alert(release: str) -> None:
    metric_file(release).unlink(missing_ok=True)
