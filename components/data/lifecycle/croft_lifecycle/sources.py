"""What a backup reads, divided into one part for each archive.

The main part has the `paused` and `stopped` volumes of the main repository, as VOLUME/data. With local volumes, it is read from a staging
folder of links. Every other volume is a part of its own, and so is one whose `data` is a symbolic link.
"""

from __future__ import annotations

import hashlib
import json
import sys
from dataclasses import dataclass, field, replace
from pathlib import Path

from .errors import Failure
from .kubectl import wait_until
from .pods import NodeReaders
from .process import Runner
from .release import LOCAL_DIRECTORY, Release
from .repositories import Repositories, Repository

STAGING = f"{LOCAL_DIRECTORY}/.backup"

# A host that was off makes up for its night while it boots. This is how long systemd waits for a disk.
MOUNT_SECONDS = 90

# For a walk over all files of a library on a slow disk.
SEARCH_SECONDS = 3600


def remove_staging(runner: Runner) -> None:
    runner.output("removing the links to local volumes", "rm", "-rf", "--one-file-system", STAGING)


def clean_up(runner: Runner, readers: NodeReaders) -> None:
    """Its failure must not hide the result of the backup. The next one tries again."""
    try:
        remove_staging(runner)
        readers.remove()
    except Failure as failure:
        print(failure, file=sys.stderr)


@dataclass(frozen=True)
class Part:
    # For the names of its archive and its files cache. Empty for the main part.
    key: str
    # Their names. That of a `path` is the path.
    volumes: list[str]
    repository: Repository
    # Borg's working directory, and its arguments.
    folder: str
    paths: list[str]
    # Those of the paths that must not change during the copy.
    still: list[str]
    # Whether its writers are paused or stopped for the last pass.
    needs_quiescing: bool
    # Where applications could redirect the way to the paths. Below them, Borg itself follows no link.
    writable: list[str] = field(default_factory=list)
    # Folders below the paths that are left out.
    excluded: list[str] = field(default_factory=list)


class Sources:
    def __init__(self, release: Release, repositories: Repositories) -> None:
        self.release, self.repositories = release, repositories
        self.settings, self.runner, self.readers = repositories.settings, repositories.runner, repositories.readers
        self.declared = self.settings.releases[release.name]
        self.volumes = release.volumes()
        self.shared = f"{self.settings.directory}/{release.namespace}"
        self.local = f"{LOCAL_DIRECTORY}/{release.namespace}"
        # They are copied while another release may write to them.
        self.used_by_others = [name for name, claim in release.claims().items() if claim.running]
        self.modes = {name: self.declared.modes.get(name, "paused") for name in self.volumes}
        self.modes.update({path: values.mode for path, values in self.declared.paths.items()})
        # The inventory's validation cannot check these for a chart.
        self.faults = [
            f"{name} is none of its volumes; write one of {', '.join(self.volumes)}"
            for name in self.declared.modes
            if name not in self.volumes and not name.startswith("/")
        ]
        for name, path in release.claim_mounts() if "live" in self.modes.values() else []:
            is_database = any(f"{path}/".startswith(f"{one}/") for one in self.settings.database_folders)
            if is_database and self.modes.get(name) == "live":
                self.modes[name] = "paused"
                self.faults.append(f"{name} has the database at {path}, so it was not copied `live`; remove it")

    def exclusive(self, *modes: str) -> list[str]:
        return [name for name, mode in self.modes.items() if mode in modes and name not in self.used_by_others]

    def nodes_of(self, volumes: list[str]) -> dict[str, str | None]:
        paths = self.declared.paths
        return {name: paths[name].node if name in paths else self.volumes[name] for name in volumes}

    def shared_folders(self, volumes: list[str]) -> list[str]:
        shared = [name for name, node in self.nodes_of(volumes).items() if node is None]
        return sorted({name if name in self.declared.paths else self.shared for name in shared})

    def folder_of(self, volume: str) -> str:
        return self.local if self.volumes[volume] else self.shared

    def parts(self) -> list[Part]:
        """The main one is last. There is none if a release that need not have a volume has none."""
        # Its `path` may be half restored.
        if self.declared.paths and not self.release.workloads():
            raise Failure("it is not installed in the cluster")
        parts = [part for path in self.declared.paths if (part := self.part_of_path(path))]
        together = []
        for name, node in self.volumes.items():
            if self.modes[name] == "none":
                continue
            repository, needs_quiescing = self.repositories.of(node), self.modes[name] != "live"
            folder, paths = f"{self.folder_of(name)}/{name}", [f"{name}/data"]
            is_link = repository.copier.test(folder, "-L", f"{folder}/data")
            if is_link:
                self.await_disk(f"{folder}/data", repository, node)
            if not repository.copier.test(folder, "-d", f"{folder}/data", "-a", "!", "-e", f"{folder}/released"):
                unmounted = f"the claim {name} has no folder in {self.shared}: that is not mounted, or the claim is of another class"
                raise Failure(f"{node} has no folder {folder}/data" if node else unmounted)
            if is_link:
                parts.append(self.resolved_part(name, name, f"{folder}/data", repository, needs_quiescing, []))
            elif needs_quiescing and repository is self.repositories.main:
                together.append(name)
            else:
                still = paths if needs_quiescing else []
                parts.append(Part(name, [name], repository, self.folder_of(name), paths, still, needs_quiescing))
        if not parts and not together and self.declared.may_be_stateless:
            return []
        if not parts and not together:
            all_none = "all its volumes are `none`; remove it from `backups.releases`, and give it `allow: [no-backup]`"
            raise Failure(all_none if self.volumes else "it has no volume in the cluster")
        return [*parts, self.main_part(together)]

    def await_disk(self, link: str, repository: Repository, node: str | None) -> None:
        if not wait_until(
            min(MOUNT_SECONDS, self.settings.stall_seconds), lambda: repository.copier.test(link, "-d", link)
        ):
            raise Failure(
                f"{node or self.settings.node} has no folder {repository.copier.resolve(link)}; mount its disk"
            )

    def part_of_path(self, path: str) -> Part | None:
        """None for a socket or device, and for a folder that no pod has created yet, unless the inventory names it."""
        declared = self.declared.paths[path]
        repository, node = self.repositories.of(declared.node), declared.node or self.settings.node
        key = f"path_{hashlib.sha256(path.encode()).hexdigest()[:8]}"
        if not repository.copier.test(path, "-d", path, "-o", "-f", path):
            is_known = any(name.startswith(f"release@{self.release.name}_{key}@") for name in repository.archives)
            if is_known or path in self.declared.modes:
                raise Failure(f"{node} has no folder {path}")
            return None
        others = [other for other in self.settings.writable_paths.get(node, []) if other != path]
        if self.modes[path] == "live" and path not in self.declared.modes and self.has_database(path, node):
            self.modes[path] = "paused"
        part = self.resolved_part(key, path, path, repository, self.modes[path] != "live", others)
        return replace(part, excluded=[part.paths[0] + folder[len(path) :] for folder in declared.excluded])

    def has_database(self, path: str, node: str) -> bool:
        request = json.dumps({"databaseIn": path, "excluded": self.declared.paths[path].excluded})
        return bool(self.readers.script(node, self.settings.scripts["find_unkept"], request, SEARCH_SECONDS).strip())

    def resolved_part(
        self, key: str, volume: str, folder: str, repository: Repository, needs_quiescing: bool, writable: list[str]
    ) -> Part:
        """A container sees what a symbolic link leads to, where Borg would store the link."""
        paths = [repository.copier.resolve(folder, writable)[1:]]
        return Part(key, [volume], repository, "/", paths, paths if needs_quiescing else [], needs_quiescing, writable)

    def main_part(self, volumes: list[str]) -> Part:
        main, folder = self.repositories.main, self.shared
        # What a chart has generated. See components/releases/live/chart/secrets.ts.
        secrets = f".{self.release.name}.secrets"
        if any(self.volumes.values()):
            folder, step = STAGING, "preparing its volumes"
            remove_staging(self.runner)
            self.runner.script(step, self.settings.scripts["make_folder"], STAGING)
            for name in volumes:
                self.runner.output(step, "ln", "-s", f"{self.folder_of(name)}/{name}", STAGING)
            self.stage_secrets(secrets)
        paths = [f"{name}/data" for name in volumes]
        if main.copier.test(folder, "-f", f"{folder}/{secrets}"):
            paths.append(secrets)
        still = [f"{name}/data" for name in volumes if name not in self.used_by_others]
        return Part("", volumes, main, folder if paths else "/", paths, still, bool(volumes))

    def stage_secrets(self, file: str) -> None:
        """They are beside the `data` of a local claim, which may be on another node or disk."""
        for name, claim in sorted(self.release.claims().items()):
            if claim.node is None:
                continue
            copier = self.repositories.of(claim.node).copier
            for path in (f"{self.local}/{name}/data/../{file}", f"{self.local}/{name}/{file}"):
                if copier.test(path, "-f", path):
                    Path(STAGING, file).touch(0o600)
                    Path(STAGING, file).write_text(copier.read_text(path))
                    return
