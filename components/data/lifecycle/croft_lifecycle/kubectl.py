from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from .errors import ApiError

# A Kubernetes object, as `kubectl -o json` prints it.
Object = dict[str, Any]


class Kubectl:
    """Uses the host's own API server, so that it works while the load balancer does not."""

    def __init__(self, server: str) -> None:
        self.server = server

    def command(self, namespace: str, *arguments: str) -> list[str]:
        return ["kubectl", "--server", f"https://{self.server}", "-n", namespace, *arguments]

    def run(self, namespace: str, *arguments: str, stdin: str = "", timeout: float = 30) -> str:
        try:
            command = self.command(namespace, *arguments)
            done = subprocess.run(
                command, input=stdin, capture_output=True, text=True, errors="replace", timeout=timeout
            )
        except subprocess.TimeoutExpired:
            raise ApiError(f"`kubectl {arguments[0]}` got no answer within {timeout} s") from None
        if done.returncode != 0:
            raise ApiError(done.stderr.strip())
        return done.stdout

    def items(self, namespace: str, kinds: str, *options: str) -> list[Object]:
        return list(json.loads(self.run(namespace, "get", kinds, *options, "-o", "json"))["items"])

    def get(self, namespace: str, name: str) -> Object:
        return dict(json.loads(self.run(namespace, "get", name, "-o", "json")))

    def write(self, verb: str, item: Object) -> None:
        """`create` fails if the object exists, and `replace` if its resourceVersion has changed."""
        self.run(item["metadata"]["namespace"], verb, "--validate=false", "-f", "-", stdin=json.dumps(item))

    def patch(self, namespace: str, name: str, fields: Object) -> None:
        self.run(namespace, "patch", name, "--type", "merge", "-p", json.dumps(fields))


class CachedKubectl(Kubectl):
    """Asks for each list once. This is for checks that follow each other, and change nothing."""

    def __init__(self, server: str) -> None:
        super().__init__(server)
        self.lists: dict[tuple[str, ...], list[Object]] = {}

    def items(self, namespace: str, kinds: str, *options: str) -> list[Object]:
        key = (namespace, kinds, *options)
        if key not in self.lists:
            self.lists[key] = super().items(*key)
        return self.lists[key]


def wait_until(seconds: float, condition: Callable[[], object], interval: float = 1) -> bool:
    """Returns False at the timeout. While the API does not answer, the condition counts as false."""
    deadline = time.monotonic() + seconds
    while True:
        with suppress(ApiError):
            if condition():
                return True
        if time.monotonic() >= deadline:
            return False
        time.sleep(interval)
