"""Starts the releases that a backup has left stopped because it was killed or lost power, or because Helm has not followed it.

Before a stop, the backup writes a note and starts the unit that runs `recover`. A note has the namespace, the Lease's holder, and
after the backup of an upgrade a deadline.
"""

from __future__ import annotations

import os
import subprocess
import time
from pathlib import Path

from .kubectl import Kubectl
from .lease import Lease
from .release import Release
from .scaling import UNATTENDED, start, stopped_for
from .settings import Settings, read_note

# How long a release stays stopped after the backup before its upgrade. Helm takes a few seconds to replace its workloads.
HANDOVER_SECONDS = 120


class Note:
    def __init__(self, settings: Settings, release: Release, lease: Lease) -> None:
        self.settings = settings
        self.path = settings.files["stopped"] / lease.holder.replace("/", "@")
        self.text = f"{release.namespace} {lease.holder}"

    def write(self, is_handed_over: bool = False) -> None:
        folder = self.path.parent
        folder.mkdir(exist_ok=True)
        draft = folder / f".{self.path.name}"
        draft.write_text(self.text + (f" {time.time() + HANDOVER_SECONDS}" if is_handed_over else ""))
        flush(draft)
        draft.replace(self.path)
        flush(folder)
        subprocess.run(["systemctl", "restart", "--no-block", self.settings.resume_unit], check=True)

    def remove(self) -> None:
        self.path.unlink(missing_ok=True)


def flush(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def settle(kubectl: Kubectl, name: str, namespace: str, holder: str, deadline: str = "inf") -> bool:
    """Returns whether the note is no longer needed."""
    release, lease = Release(kubectl, name, namespace), Lease(kubectl, name, holder)
    if lease.is_held():
        if time.time() < float(deadline):
            return False
        with lease.renewing():
            start(release, lease, UNATTENDED)
    elif stopped_for(release).intersection(UNATTENDED):
        lease = Lease(kubectl, name)
        if lease.try_acquire("restart"):
            return False
        try:
            with lease.renewing():
                start(release, lease, UNATTENDED)
        finally:
            lease.free()
    return True


def recover(settings: Settings, kubectl: Kubectl) -> None:
    """Returns when no note is left. If the API does not answer, systemd runs it again."""
    while True:
        waiting = False
        for path in sorted(settings.files["stopped"].glob("[!.]*")):
            fields = read_note(path).split()
            if not fields or settle(kubectl, path.name.partition("@")[0], *fields):
                path.unlink(missing_ok=True)
            else:
                waiting = True
        if not waiting:
            return
        time.sleep(2)
