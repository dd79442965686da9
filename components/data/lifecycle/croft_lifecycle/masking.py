"""Keeps a release's secrets out of the journal, from which previews and alerts quote."""

from __future__ import annotations

import gzip
import json
from base64 import b64decode, b64encode
from urllib.parse import quote

from .errors import ApiError
from .kubectl import Object
from .release import Release

# A Secret also holds user names and flags, and such short values would mask parts of ordinary words.
SHORTEST = 4


def values_of(secret: Object) -> list[str]:
    data = {key: b64decode(value) for key, value in secret.get("data", {}).items()}
    if secret.get("type") != "helm.sh/release.v1":
        return [value.decode(errors="replace") for value in data.values()]
    # Helm's record has each of the release's `secrets` by itself, while a variable or a file may only contain it.
    record = json.loads(gzip.decompress(b64decode(data["release"])))
    declared = record.get("config", {}).get("secrets")
    return [one for one in declared.values() if isinstance(one, str)] if isinstance(declared, dict) else []


def spellings_of(value: str) -> list[str]:
    return [
        *value.splitlines(),
        quote(value, safe=""),
        json.dumps(value)[1:-1],
        b64encode(value.encode()).decode().rstrip("="),
    ]


def masked(release: Release, text: str) -> str:
    """Uses all Secrets of its namespace, since a chart may take its password from one that it does not own."""
    try:
        secrets = release.kubectl.items(release.namespace, "secrets")
    except ApiError:
        return "its output is withheld, since the Secrets to mask in it could not be read"
    pieces = {piece.strip() for secret in secrets for value in values_of(secret) for piece in spellings_of(value)}
    # Masking a short piece inside a longer one would leave the rest of that readable.
    for piece in sorted(pieces, key=len, reverse=True):
        if len(piece) >= SHORTEST:
            text = text.replace(piece, "[masked]")
    return text
