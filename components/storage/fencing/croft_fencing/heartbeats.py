"""Decides from the kubelets' Leases which nodes are lost. All times are this host's, so the nodes' clocks do not matter."""

from __future__ import annotations

from collections.abc import Iterable

# A kubelet renews its Lease every 10 seconds.
SILENT_SECONDS = 30
# How long a host may take for a reboot, or to follow the others after a power cut.
BOOT_SECONDS = 900
# If the API has been away for longer, the whole site may have been off.
OUTAGE_SECONDS = 120


class Heartbeats:
    def __init__(self, delay: float) -> None:
        self.delay = delay
        self.renewals: dict[str, str] = {}
        self.heard: dict[str, float] = {}
        self.deadlines: dict[str, float] = {}
        self.now = 0.0

    def observe(self, now: float, renewals: dict[str, str]) -> None:
        known = self.renewals if now - self.now <= OUTAGE_SECONDS else {}
        self.now, self.renewals = now, renewals
        for name, renewal in renewals.items():
            if renewal != known.get(name):
                self.heard[name] = now
                self.deadlines[name] = now + (self.delay if name in known else BOOT_SECONDS)

    def postpone(self, names: Iterable[str], until: float) -> None:
        """The node's next heartbeat cancels this."""
        for name in self.deadlines.keys() & names:
            self.deadlines[name] = max(self.deadlines[name], until)

    def silent(self) -> list[str]:
        return [name for name in self.renewals if self.now - self.heard[name] >= SILENT_SECONDS]

    def is_lost(self, name: str) -> bool:
        return self.now >= self.deadlines[name]
