"""The exclusive Lease of a release. Every write is conditional, so of two operations that try at once, one fails."""

from __future__ import annotations

import os
import sys
import threading
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import datetime, timezone
from pathlib import Path

from .errors import ApiError, LeaseLost
from .kubectl import Kubectl, Object
from .watchdog import is_running

# Not the release's own, which does not exist before its first installation.
NAMESPACE = "kube-system"
LABEL = "croft.internal/busy-release"
OPERATION = "croft.internal/operation"
PROCESS = "croft.internal/process"

# Several renewals, so that one slow request on a busy host does not let the Lease expire.
DURATION_SECONDS = 90
RENEW_SECONDS = 15
TIME_FORMAT = "%Y-%m-%dT%H:%M:%S.%f%z"


def timestamp() -> str:
    return datetime.now(timezone.utc).strftime(TIME_FORMAT).replace("+0000", "Z")


def this_machine() -> str:
    """Equal for two processes only if a PID means the same to both."""
    boot = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
    return f"{os.uname().nodename} {boot} {os.readlink('/proc/self/ns/pid')}"


def annotation(item: Object, key: str) -> str:
    return str(item["metadata"].get("annotations", {}).get(key, ""))


def is_live(lease: Object) -> bool:
    """The Lease of a dead process on this machine is free before it expires."""
    machine, _, pid = annotation(lease, PROCESS).rpartition(" ")
    if machine == this_machine() and not is_running(int(pid)):
        return False
    renewed = datetime.strptime(lease["spec"]["renewTime"], TIME_FORMAT).timestamp()
    return bool(time.time() < renewed + lease["spec"]["leaseDurationSeconds"])


def describe(lease: Object) -> str:
    machine = annotation(lease, PROCESS).partition(" ")[0]
    return (annotation(lease, OPERATION) or lease["spec"]["holderIdentity"]) + (
        f", started on {machine}" if machine else ""
    )


class Lease:
    def __init__(self, kubectl: Kubectl, release: str, holder: str = "") -> None:
        """`holder` is given if the workstation leads the operation."""
        self.kubectl, self.release = kubectl, release
        self.holder = holder or f"{release}/{uuid.uuid4()}"
        self.name = f"croft.release.{release}"
        self.lost: LeaseLost | None = None

    def listed(self) -> list[Object]:
        return self.kubectl.items(NAMESPACE, "leases", "-l", f"{LABEL}={self.release}")

    def is_ours(self, lease: Object) -> bool:
        return bool(lease["spec"]["holderIdentity"] == self.holder)

    def is_held(self) -> bool:
        return any(self.is_ours(one) and is_live(one) for one in self.listed())

    def try_acquire(self, operation: str, process: str = "", dead: str = "") -> Object | None:
        """Returns the Lease that is in the way, if one is. `dead` is a holder whose process the caller knows to have ended."""
        while True:
            leases = self.listed()
            for one in leases:
                if one["spec"]["holderIdentity"] not in (self.holder, dead) and is_live(one):
                    return one
            former = next((one["metadata"] for one in leases if one["metadata"]["name"] == self.name), None)
            metadata = {
                **(former or {"name": self.name, "namespace": NAMESPACE, "labels": {LABEL: self.release}}),
                "annotations": {OPERATION: operation, PROCESS: process or f"{this_machine()} {os.getpid()}"},
            }
            now = timestamp()
            spec = {
                "holderIdentity": self.holder,
                "leaseDurationSeconds": DURATION_SECONDS,
                "acquireTime": now,
                "renewTime": now,
            }
            lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": spec}
            try:
                self.kubectl.write("replace" if former else "create", lease)
                return None
            except ApiError as error:
                if not any(reason in str(error) for reason in ("(AlreadyExists)", "(Conflict)", "(NotFound)")):
                    raise

    def acquire(self, operation: str, report: Callable[[str], None]) -> None:
        """Has no timeout: a holder that stalls gives up by itself, and the Lease of a dead one expires."""
        reported = None
        while other := self.try_acquire(operation):
            if reported != describe(other):
                reported = describe(other)
                report(f"Waiting for another operation on {self.release}: {reported}.")
            time.sleep(2)

    def renew(self) -> None:
        """Also proves that no other operation has come between, since each one replaces the Lease or deletes it."""
        deadline = time.monotonic() + DURATION_SECONDS
        while True:
            try:
                lease = next(filter(self.is_ours, self.listed()), None)
                if lease is None:
                    raise LeaseLost(f"this operation has lost the Lease of {self.release} to another; run it again")
                lease["spec"]["renewTime"] = timestamp()
                return self.kubectl.write("replace", lease)
            except ApiError as error:
                if time.monotonic() >= deadline:
                    raise ApiError(f"the Lease of {self.release} cannot be renewed: {error}") from None
                time.sleep(1)

    def free(self) -> None:
        with suppress(LeaseLost):
            self.renew()
            self.kubectl.run(NAMESPACE, "delete", f"lease/{self.name}", "--ignore-not-found", "--wait=false")

    def raise_if_lost(self) -> None:
        if self.lost:
            raise self.lost

    @contextmanager
    def renewing(self) -> Iterator[None]:
        """A long copy may outlast an outage of the API, because `renew` comes before every step that counts."""
        ended = threading.Event()

        def keep() -> None:
            while not self.lost and not ended.wait(RENEW_SECONDS):
                try:
                    self.renew()
                except LeaseLost as lost:
                    self.lost = lost
                except ApiError as error:
                    print(error, file=sys.stderr)

        threading.Thread(target=keep, daemon=True).start()
        try:
            yield
        finally:
            ended.set()
