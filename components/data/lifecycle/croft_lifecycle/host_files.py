"""Restores a file or folder from the backup of a host, over the present files."""

from __future__ import annotations

import os
from collections import deque
from typing import Any

from .borg import Borg
from .errors import RepositoryDamaged
from .extraction import ABOUT_ATTRIBUTES

# What Borg says of a file that `borg check --repair` has filled with zeros.
REPAIRED = ": File has damaged (all-zero) chunks"


def find_damaged(borg: Borg, archive: str, path: str) -> set[str]:
    """Borg deletes a present file before it reads the archived one, so a dry run has to find these."""
    damaged: set[str] = set()
    current: deque[str] = deque(maxlen=1)

    def on_event(event: dict[str, Any]) -> None:
        if event.get("name") == "borg.output.list":
            current.append(event["message"])

    def accepts(warning: str) -> bool:
        if REPAIRED in warning:
            damaged.add(warning.rpartition(REPAIRED)[0])
        return REPAIRED in warning

    while path not in damaged:
        current.clear()
        options = ["--dry-run", "--list", *excluding(damaged), borg.location(archive), path]
        try:
            borg.run("extract", *options, accepts=accepts, on_event=on_event)
            break
        except RepositoryDamaged:
            # Borg ends at the first file that it cannot read.
            if not current or current[0] in damaged:
                raise
            damaged.add(current[0])
    return damaged


def excluding(paths: set[str]) -> list[str]:
    return [f"--exclude=pf:{path}" for path in sorted(paths)]


def restore_files(borg: Borg, archive: str, path: str, into: str) -> list[str]:
    """Without `into`, to where they were. Returns the damaged files, below `path`."""
    damaged = find_damaged(borg, archive, path)
    if path not in damaged:
        os.makedirs(into or "/", exist_ok=True)
        options = ["--strip-components", str(path.count("/") if into else 0), *excluding(damaged)]
        borg.run(
            "extract",
            *[*options, borg.location(archive), path],
            folder=into or "/",
            accepts=lambda warning: bool(ABOUT_ATTRIBUTES.search(warning)),
        )
    return sorted(one[len(path) :] for one in damaged)
