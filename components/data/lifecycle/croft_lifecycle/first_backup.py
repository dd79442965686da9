"""A first backup may take days. While it runs, it has a note, by which its host starts it again after a reboot."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .kubectl import Kubectl
from .process import Runner
from .recovery import flush
from .settings import Settings, read_note
from .watchdog import read_stat


def this_boot() -> str:
    """With the start time of PID 1, since a soft reboot keeps the kernel's ID."""
    return f"{read_note(Path('/proc/sys/kernel/random/boot_id'))} {read_stat(1)[1][19]}"


@contextmanager
def continued_after_reboot(settings: Settings, release: str, is_first: bool) -> Iterator[None]:
    """The note outlasts any failure, since a shutdown may cut the network before it ends this process."""
    note = settings.files["unfinished"] / release
    if is_first:
        note.parent.mkdir(exist_ok=True)
        note.write_text(this_boot())
        flush(note.parent)
    yield
    note.unlink(missing_ok=True)


def continue_first_backups(settings: Settings, kubectl: Kubectl) -> None:
    for note in settings.files["unfinished"].glob("*"):
        if note.name in settings.releases and read_note(note) != this_boot():
            # Until the cluster answers, this fails, and systemd tries again.
            kubectl.run("default", "get", "--raw", "/readyz")
            runner = Runner(settings.stall_seconds, lambda: None)
            runner.script("starting the backup", settings.scripts["start_backup"], note.name)
            note.write_text(this_boot())
