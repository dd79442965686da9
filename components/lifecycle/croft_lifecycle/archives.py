"""The Borg archives of one release.

release@wiki@TIME           a backup
release@wiki@TIME@upgrade   the one that a rollback restores, which is not pruned
release@wiki@TIME@kept      the last one with a volume that the release has lost, which is never pruned
release@_wiki@NAME          a draft, which no restore takes
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import datetime, timezone

from .errors import Failure, RepositoryLocked
from .process import Runner
from .settings import Settings, read_note

UPGRADE_SUFFIX = "@upgrade"


class Archives:
    def __init__(self, settings: Settings, release: str, runner: Runner) -> None:
        self.settings, self.release, self.runner = settings, release, runner
        self.series, self.drafts = f"release@{release}@", f"release@_{release}@"
        self.sizes = settings.files["sizes"] / f"release@{release}"
        # False while the release is stopped.
        self.may_wait = True

    def borg(
        self,
        action: str,
        *arguments: str,
        folder: str = "/",
        worst: int = 0,
        changing: Sequence[str] = (),
        on_line: Callable[[str], None] | None = None,
    ) -> list[str]:
        """`worst` is the highest exit code that counts as success. Warnings about files of `changing` volumes do too."""
        # Less than the watchdog's timeout, so that the error names the lock.
        lock_wait = max(1, int(self.settings.stall_seconds * 0.9)) if self.may_wait else 1
        command = ["env", "-C", folder, "borg", action, "--lock-wait", str(lock_wait), *arguments]
        # Borg forgets a file that twenty backups with the same cache have not seen.
        result = self.runner.run(f"`borg {action}`", command, {"BORG_FILES_CACHE_SUFFIX": self.release}, on_line)
        warned = {line.partition("/")[0] for line in result.stderr.splitlines()}
        if 0 <= result.code <= worst or (result.code == 1 and warned and warned <= set(changing)):
            return result.lines
        if re.search(r"acquire the lock.*\(timeout\)", result.stderr):
            raise RepositoryLocked(
                f"{self.settings.repository} is locked by another backup, check or copy; try again when it has ended"
            )
        # A stack trace follows the message.
        message = re.split(r"^(?:Traceback|Platform:)", result.stderr, flags=re.MULTILINE)[0].splitlines()[-3:]
        cause = re.findall(r"^[\w.]*Error: .*", result.stderr, re.MULTILINE)[-1:]
        raise Failure(f"`borg {action}` has failed: {' '.join(cause or message) or f'exit code {result.code}'}")

    def location(self, archive: str) -> str:
        return f"{self.settings.repository}::{archive}"

    def names(self) -> list[str]:
        return self.borg("list", "--short", "--glob-archives", f"{self.series}*", self.settings.repository)

    def rename(self, archive: str, name: str) -> None:
        self.borg("rename", self.location(archive), name)

    def delete_drafts(self, prefix: str = "") -> None:
        self.borg("delete", "--glob-archives", f"{self.drafts}{prefix}*", self.settings.repository)

    def begin(self) -> None:
        # Without a note, `croft status` takes Borg's cache for the sign of a backup. An empty note says that there is none yet.
        self.sizes.parent.mkdir(exist_ok=True)
        if not any(self.settings.files["home"].glob(f".cache/borg/*/files.{self.release}")):
            self.sizes.touch()
        self.delete_drafts()

    def create_draft(
        self, folder: str, paths: Sequence[str], comment: Sequence[str], is_running: bool, changing: Sequence[str]
    ) -> str:
        """components/backups/live/archive-comment.ts reads the comment. `changing` are the volumes that others keep using."""
        draft = self.drafts + ("running" if is_running else "still")
        lines = [*comment, f"cache-version {read_note(self.settings.files['cache_version']) or 0}"]
        # Borg takes braces for placeholders.
        text = re.sub("([{}])", r"\1\1", "\n".join(lines))
        arguments = ["--comment", text, "--compression", "auto,zstd", self.location(draft), *paths]
        # Exit code 1 is about files that change meanwhile.
        self.borg("create", *arguments, folder=folder, worst=1 if is_running else 0, changing=changing)
        return draft

    def measure(self, archive: str) -> str:
        """In the format of components/backups/live/sizes.sh."""
        sums: Counter[str] = Counter()

        def add(line: str) -> None:
            if match := re.match(r"(\d+) ([a-z0-9.-]+)/data(/|$)", line):
                sums[match[2]] += int(match[1])

        self.borg("list", "--format", "{size} {path}{NL}", self.location(archive), on_line=add)
        namespace = self.settings.releases[self.release].namespace
        return "\n".join(f"{namespace}/{volume} {size} {size}" for volume, size in sums.items())

    def publish(self, draft: str, for_rollback: bool) -> None:
        """Makes a draft a backup, and records its sizes."""
        names = self.names()
        previous = next((name for name in reversed(names) if name.endswith(("Z", f"Z{UPGRADE_SUFFIX}"))), None)
        now = self.measure(draft)
        before = read_note(self.sizes) or (self.measure(previous) if previous else "")
        lost = sorted(set(before.split()[::3]) - set(now.split()[::3]))
        if previous and lost:
            self.rename(previous, f"{previous}@kept")
            names[names.index(previous)] += "@kept"
            print(f"{previous} is the last backup of {lost[0]}, and is kept until you delete it.")
        time = datetime.now(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")
        self.rename(draft, self.series + time + (UPGRADE_SUFFIX if for_rollback else ""))
        for name in names if for_rollback else []:
            if f"Z{UPGRADE_SUFFIX}" in name:
                self.rename(name, name.replace(f"Z{UPGRADE_SUFFIX}", "Z"))
        self.delete_drafts()
        expected = "" if "shrinking-backups" in self.settings.releases[self.release].allow else before
        self.runner.script("recording the sizes", self.settings.scripts["note_sizes"], self.sizes.name, expected, now)

    def prune(self) -> None:
        if any(int(size) < int(expected) for _, size, expected in map(str.split, read_note(self.sizes).splitlines())):
            print(f"A volume of {self.release} has less than half of its former size, so no older backup is removed.")
            return
        keep = [f"--keep-{period}={count}" for period, count in self.settings.keep.items()]
        # A backup by hand, made after the damage, must not replace last night's.
        self.borg("prune", "--glob-archives", f"{self.series}*Z", "--keep-within=2d", *keep, self.settings.repository)
