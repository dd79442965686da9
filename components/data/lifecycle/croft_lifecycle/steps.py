"""The steps of an operation that the workstation leads. components/data/lifecycle/steps.ts has the other end."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from . import scaling
from .alert import clear_alert, raise_alert
from .backup import Backup
from .kubectl import Object
from .last_pass import Upgrade
from .lease import Lease
from .pods import run_in_container
from .release import Release
from .restart import restart
from .settings import Settings


@dataclass(frozen=True)
class Steps:
    release: Release
    lease: Lease
    report: Callable[[str], None]

    def acquire(self, operation: str, process: str, dead: str) -> Object | None:
        return self.lease.try_acquire(operation, process, dead)

    def renew(self) -> None:
        self.lease.renew()

    def free(self, operation: str, outcome: str) -> None:
        self.lease.free()
        if outcome == "stalled":
            raise_alert(self.release.name, operation)
        elif outcome == "succeeded":
            clear_alert(self.release.name)

    def volumes(self) -> dict[str, str | None]:
        return self.release.volumes()

    def other_owners(self) -> dict[str, str]:
        return {name: one.owner for name, one in self.release.claims().items() if one.owner != self.release.name}

    def claim_mounts(self) -> list[tuple[str, str]]:
        return self.release.claim_mounts()

    def stopped_for(self) -> list[str]:
        return sorted(scaling.stopped_for(self.release))

    def stop(self, volumes: list[str]) -> bool:
        """Returns whether there is anything to start again."""
        scaling.stop_for_command(self.release, self.lease, volumes)
        return bool(self.stopped_for())

    def begin_stop(self) -> None:
        scaling.begin_scale_down(self.release, self.lease, scaling.COMMAND)

    def start(self, reasons: list[str]) -> None:
        scaling.start(self.release, self.lease, reasons)

    def restart(self, seconds: float) -> bool:
        """One step, so that the release starts again even if the workstation is gone."""
        with self.lease.renewing():
            return restart(self.release, self.lease, seconds)

    def await_ready(self, seconds: float) -> list[str]:
        return scaling.await_ready(self.release, seconds)

    def back_up(self, settings: str, upgrade: dict[str, Any]) -> None:
        with self.lease.renewing():
            Backup(Settings.load(settings), self.lease, self.report, Upgrade(**upgrade)).run()

    def run_in_container(self, pod: str, container: str, script: str) -> str | None:
        return run_in_container(self.release.kubectl, self.release.namespace, pod, container, script)
