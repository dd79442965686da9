"""The metrics behind the alerts HostFenced and FailoverBlocked, for the node exporter's textfile collector."""

from __future__ import annotations

from pathlib import Path

# The owner should also hear of a host that is back at once, or that runs Prometheus itself.
REPORTED_SECONDS = 600


class Metrics:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.fenced_at: dict[str, float] = {}
        self.written: str | None = None

    def write(self, now: float, stages: dict[str, str], obstacles: dict[str, str]) -> None:
        self.fenced_at.update({name: now for name, stage in stages.items() if stage in ("blocked", "stopped")})
        self.fenced_at.update({name: now for name in self.fenced_at if stages.get(name) == "unblocked"})
        self.fenced_at = {name: time for name, time in self.fenced_at.items() if now - time < REPORTED_SECONDS}
        text = "".join(
            [f'croft_host_fenced{{fenced_host="{name}"}} 1\n' for name in self.fenced_at]
            + [f'croft_failover_blocked{{lost_host="{name}",reason="{why}"}} 1\n' for name, why in obstacles.items()]
        )
        if text != self.written and self.path.parent.is_dir():
            draft = self.path.with_suffix(".new")
            draft.write_text(text)
            draft.replace(self.path)
            self.written = text
