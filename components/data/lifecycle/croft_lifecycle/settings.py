"""The settings of the backups of releases, which `pulumi up` stores as JSON. components/data/backups/render-releases.ts describes them."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from pathlib import Path

from .errors import Failure

NOT_SET_UP = "its backups are not set up yet; run `npx croft up` first"


@dataclass(frozen=True)
class PathSettings:
    # None on shared storage.
    node: str | None
    mode: str
    # The folders in it that have a backup of their own, or are the backups.
    excluded: list[str]


@dataclass(frozen=True)
class ReleaseSettings:
    namespace: str
    before: dict[str, str]
    allow: list[str]
    paths: dict[str, PathSettings]
    may_be_stateless: bool = False
    modes: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Settings:
    repository: str
    server: str
    node: str
    directory: str
    keep: dict[str, int]
    releases: dict[str, ReleaseSettings]
    stall_seconds: float
    resume_unit: str
    backup_unit: str
    borrowed_repository: str
    checkpoint_seconds: int
    database_folders: list[str]
    files: dict[str, Path]
    scripts: dict[str, str]
    writable_paths: dict[str, list[str]] = field(default_factory=dict)

    @staticmethod
    def load(path: str) -> Settings:
        if not Path(path).exists():
            raise Failure(NOT_SET_UP)
        fields = json.loads(Path(path).read_text())
        for name, release in fields["releases"].items():
            paths = {path: PathSettings(**values) for path, values in release["paths"].items()}
            fields["releases"][name] = ReleaseSettings(**{**release, "paths": paths})
        fields["files"] = {name: Path(its) for name, its in fields["files"].items()}
        return Settings(**fields)


def read_note(path: Path) -> str:
    """Empty if there is none."""
    try:
        return path.read_text(errors="replace").strip()
    except FileNotFoundError:
        return ""
