"""What Borg reads: one folder with a VOLUME/data for each volume of a release.

With local volumes, that is a staging folder, which has a link to what this host has, and a copy of what another node has.
"""

from __future__ import annotations

import sys
import time

from .errors import Failure
from .pods import NAMESPACE, NodeReaders
from .process import Runner
from .release import LOCAL_DIRECTORY, Release
from .settings import Settings

STAGING = f"{LOCAL_DIRECTORY}/.backup"
RSYNC_FILES_VANISHED = 24


def remove_staging(runner: Runner) -> None:
    runner.output("removing the copies of local volumes", "rm", "-rf", "--one-file-system", STAGING)


def clean_up(runner: Runner, readers: NodeReaders) -> None:
    """Its failure must not hide the result of the backup. The next one tries again."""
    try:
        remove_staging(runner)
        readers.remove()
    except Failure as failure:
        print(failure, file=sys.stderr)


class Sources:
    def __init__(self, settings: Settings, release: Release, runner: Runner, readers: NodeReaders) -> None:
        self.settings, self.release, self.runner, self.readers = settings, release, runner, readers
        self.volumes = release.volumes()
        self.remote = {name: node for name, node in self.volumes.items() if node and node != settings.node}
        self.shared, self.local = f"{settings.directory}/{release.namespace}", f"{LOCAL_DIRECTORY}/{release.namespace}"
        self.folder = STAGING if any(self.volumes.values()) else self.shared
        self.paths = [f"{name}/data" for name in self.volumes]
        claims = release.claims()
        # The others are copied while another release may write to them.
        self.exclusive = [name for name in self.volumes if name not in claims or not claims[name].running]
        self.began = int(time.time())

    def prepare(self) -> None:
        if not self.volumes:
            raise Failure("it has no volume in the cluster")
        remove_staging(self.runner)
        step = "preparing its volumes"
        if self.folder == STAGING:
            self.runner.script(step, self.settings.scripts["make_folder"], STAGING)
        for name, node in self.volumes.items():
            if name in self.remote:
                self.runner.output(step, "mkdir", "-p", f"{STAGING}/{name}/data")
                continue
            folder = f"{self.local if node else self.shared}/{name}"
            if self.runner.run(
                f"reading {folder}", ["test", "-d", f"{folder}/data", "-a", "!", "-e", f"{folder}/released"]
            ).code:
                unmounted = f"the claim {name} has no folder in {self.shared}: that is not mounted, or the claim is of another class"
                raise Failure(f"{node} has no folder {folder}/data" if node else unmounted)
            if self.folder == STAGING:
                self.runner.output(step, "ln", "-s", folder, STAGING)
        self.fetch_running()

    def secrets(self) -> list[str]:
        """The file with what a chart has generated, if there is one. See components/releases/live/chart/secrets.ts."""
        name = f".{self.release.name}.secrets"
        return [] if self.runner.run(f"reading {self.folder}", ["test", "-f", f"{self.folder}/{name}"]).code else [name]

    def has_empty_volume(self) -> bool:
        folders = [f"{self.folder}/{path}" for path in self.paths]
        return not all(
            self.runner.output(f"reading {one}", "find", one, "!", "-type", "d", "-print", "-quit") for one in folders
        )

    def fetch_running(self) -> None:
        for name, node in self.remote.items():
            self.require_room(name, node)
            self.fetch(name, node, RSYNC_FILES_VANISHED)

    def fetch_stopped(self, copied: int) -> None:
        """A second write to a mapped page changes no time of its file, so rsync and Borg have to read all recent files again.

        `copied` is when Borg began to read the running release.
        """
        step = "marking the recent files"
        for name, node in self.remote.items():
            self.runner.script(
                step, self.settings.scripts["distrust_recent"], f"{STAGING}/{name}/data", str(self.began)
            )
            self.fetch(name, node)
        recent = ["-type", "f", "-newerct", f"@{copied - 600}", "-exec", "touch", "-ac", "{}", "+"]
        if folders := [f"{self.folder}/{name}/data" for name in self.exclusive]:
            self.runner.output(step, "find", *folders, *recent)

    def fetch(self, name: str, node: str, tolerated: int = 0) -> None:
        relay = f'exec kubectl --server "https://$api" -n {NAMESPACE} exec -i "$0" -- chroot /host "$@"'
        source = f"{self.readers.pod_on(node)}:{self.local}/{name}/data/"
        command = [
            "rsync",
            *self.settings.rsync_options,
            "--blocking-io",
            "--rsh",
            f"sh -c '{relay}'",
            source,
            f"{STAGING}/{name}/data/",
        ]
        result = self.runner.run(f"the copy of {name} from {node}", command, {"api": self.release.kubectl.server})
        if result.code not in (0, tolerated):
            reason = result.stderr.partition("\n")[0]
            raise Failure(f"its volume {name} cannot be copied from {node}: {reason}")

    def require_room(self, name: str, node: str) -> None:
        step, scripts = "measuring the free space", self.settings.scripts
        needed = int(self.readers.script(node, scripts["copy_mebibytes"], f"{self.local}/{name}/data", 3600))
        needed -= int(self.runner.output(step, "du", "-sm", f"{STAGING}/{name}/data").split()[0])
        free = int(self.runner.script(step, scripts["free_mebibytes"], STAGING))
        if needed > free:
            raise Failure(
                f"a copy of {name} from {node} needs {needed} MiB in {LOCAL_DIRECTORY} on {self.settings.node}, "
                f"which can spare {free} MiB; make room there"
            )
