"""python3 -m croft_lifecycle SERVER step                             one step, with its request as JSON on stdin
python3 -m croft_lifecycle SERVER SETTINGS [RELEASE | --resume]    the backups
"""

from __future__ import annotations

import json
import signal
import sys

from . import nightly
from .errors import LeaseLost, describe
from .kubectl import Kubectl
from .lease import Lease
from .progress import report
from .release import Release
from .settings import Settings
from .steps import Steps
from .watchdog import EXIT_CODE, Stalled

LEASE_LOST = 76


def run_step(kubectl: Kubectl) -> None:
    request = json.load(sys.stdin)
    release = Release(kubectl, request["release"], request["namespace"], request.get("offlineNodes", []))
    steps = Steps(release, Lease(kubectl, release.name, request.get("holder", "")), report)
    print(json.dumps(getattr(steps, request["step"])(**request["arguments"])))


def main(server: str, mode: str, release: str = "") -> None:
    kubectl = Kubectl(server)
    if mode == "step":
        run_step(kubectl)
    elif release == "--resume":
        nightly.resume(Settings.load(mode), kubectl)
    elif release:
        nightly.back_up(Settings.load(mode), kubectl, release, report)
    else:
        nightly.back_up_all(Settings.load(mode), kubectl, report)


# As an exception, so that the release starts again and the Lease is freed.
signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
try:
    main(*sys.argv[1:])
except Exception as error:
    print(describe(error), file=sys.stderr)
    sys.exit(EXIT_CODE if isinstance(error, Stalled) else LEASE_LOST if isinstance(error, LeaseLost) else 1)
