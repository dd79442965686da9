"""`watch SECONDS METRICS_FILE` is the service. `hold`, `unblock` and `admit`, each with `NODE ADDRESS`, are for `pulumi up`."""

from __future__ import annotations

import json
import sys
import time
from pathlib import Path

from .api import LOCK_SECONDS, Api
from .ceph import Ceph
from .errors import Unavailable
from .failover import Failover
from .fence import Fences
from .metrics import Metrics
from .settings import Settings

POLL_SECONDS = 3


def watch(failover: Failover, metrics: Metrics) -> None:
    logged: list[str] = []
    while True:
        problems = []
        try:
            failover.poll(time.monotonic())
        except Unavailable as error:
            problems.append(str(error))
        problems += [f"{name} is not failed over: {why}" for name, why in failover.obstacles.items()]
        for problem in problems:
            if problem not in logged:
                print(problem)
        logged = problems
        metrics.write(time.monotonic(), failover.stages, failover.obstacles)
        time.sleep(POLL_SECONDS)


def change(settings: Settings, fences: Fences, action: str, name: str, address: str) -> None:
    steps = {
        "hold": lambda: fences.fence(name, address, "held"),
        "unblock": lambda: fences.unblock(name, address),
        "admit": lambda: fences.admit(name),
    }
    # The lost host may have had the lock, and the active metadata server.
    deadline = time.monotonic() + LOCK_SECONDS + 60
    while True:
        try:
            with fences.api.lock(settings.host):
                return steps[action]()
        except Unavailable as error:
            if time.monotonic() > deadline:
                sys.exit(str(error))
        time.sleep(POLL_SECONDS)


def main(action: str, first: str, second: str) -> None:
    settings = Settings(**json.loads(Path("settings.json").read_text()))
    fences = Fences(Api(settings.address, settings.api_port), Ceph(settings))
    if action == "watch":
        watch(Failover(settings, fences, int(first)), Metrics(Path(second)))
    else:
        change(settings, fences, action, first, second)


main(*sys.argv[1:])
