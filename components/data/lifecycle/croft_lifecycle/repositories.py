"""The repositories that one backup writes to: the main one, and that of each node with a volume on its own disk."""

from __future__ import annotations

from typing import cast

from .copier import Copier
from .errors import Failure, RepositoryLocked
from .pods import NodeReaders
from .process import Runner
from .progress import Meter
from .remote import RemoteCopier
from .settings import Settings


class Repository:
    def __init__(self, host: str, copier: Copier) -> None:
        """`host` is its owner, or "." for the main one."""
        self.host, self.copier = host, copier
        self.id, self.archives = copier.contents()

    def refresh(self) -> None:
        """Waits for Borg's lock."""
        _, self.archives = self.copier.contents()


class Repositories:
    def __init__(self, settings: Settings, runner: Runner, readers: NodeReaders) -> None:
        self.settings, self.runner, self.readers = settings, runner, readers
        self.meter = Meter("")
        self.remotes: list[RemoteCopier] = []
        borrowed = self.open_borrowed()
        self.main = borrowed or self.open_here(".", settings.repository)
        self.opened: dict[str | None, Repository] = {None: self.main}
        if not borrowed:
            self.opened[settings.node] = self.main

    def on_progress(self, files: int, count: int) -> None:
        self.meter.update(files, count)

    def open_here(self, host: str, url: str) -> Repository:
        return Repository(host, Copier(url, self.runner, self.settings.checkpoint_seconds, self.on_progress))

    def open_borrowed(self) -> Repository | None:
        """A second full copy is better than no backup."""
        url = self.settings.borrowed_repository
        try:
            return self.open_here(".", url) if url else None
        except RepositoryLocked:
            raise
        except Failure as failure:
            print(
                f"{self.settings.node} makes a full copy in its own repository, since it cannot open {url}: {failure}"
            )
            return None

    def of(self, node: str | None) -> Repository:
        """For a volume on that node, or on shared storage."""
        if node == self.settings.node and node not in self.opened:
            self.opened[node] = self.open_here(self.settings.node, self.settings.repository)
        elif node and node not in self.opened:
            self.remotes.append(RemoteCopier(node, self.readers, self.settings, self.runner, self.on_progress))
            self.opened[node] = Repository(node, cast(Copier, self.remotes[-1]))
        return self.opened[node]

    def all(self) -> list[Repository]:
        return list(dict.fromkeys(self.opened.values()))

    def close(self) -> None:
        for remote in self.remotes:
            remote.close()
