"""Ceph's side of a fence. Each call is a process of its own, since Ceph's libraries ignore timeouts."""

from __future__ import annotations

import importlib
import json
import os
import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from ipaddress import ip_address
from typing import Any

from .caps import with_access
from .errors import Unavailable
from .settings import Settings

TIMEOUT_SECONDS = 40
# A client keeps the capabilities of its ticket. One that is cut off may come back with it, and with writes that are under way.
BLOCKED_SECONDS = 10 * 365 * 86400.0
# Ceph's default, for clients that are known to be gone.
GONE_SECONDS = 3600.0


class Ceph:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings

    def call(self, *arguments: str) -> str:
        command = [sys.executable, "-BEs", "-m", __name__, json.dumps(asdict(self.settings)), *arguments]
        try:
            done = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            raise Unavailable(f"Ceph has not answered within {TIMEOUT_SECONDS} s") from None
        if done.returncode != 0:
            raise Unavailable("Ceph: " + done.stderr.strip().rpartition("\n")[2])
        return done.stdout.strip()

    def flags(self) -> list[str]:
        """Needs the quorum of the monitors."""
        return self.call("flags").split(",")

    def block(self, address: str) -> None:
        """Returns when no mount at this address can write, whether it is an old one or a new one."""
        self.call("block", address)

    def unblock(self, address: str) -> None:
        self.call("unblock", address)


def client_at(address: str, text: str) -> str | None:
    """The client's address with its nonce, from a text such as "client.4305 v1:10.66.0.13:0/3271", if it is on that host."""
    found = re.search(r"(?:\[([0-9a-f:]+)\]|([\d.]+)):0/[1-9]\d*$", text)
    return found[0] if found and ip_address(found[1] or found[2]) == ip_address(address) else None


class Connection:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        options = {"keyring": settings.ceph_keyring, "client_mount_timeout": "10"}
        rados = importlib.import_module("rados")
        self.cluster = rados.Rados(conffile=settings.ceph_conf, rados_id=settings.ceph_client, conf=options)
        self.cluster.connect()

    def ask(self, prefix: str, **arguments: object) -> Any:
        command = json.dumps({"prefix": prefix, "format": "json", **arguments})
        return result_of(prefix, *self.cluster.mon_command(command, b""))

    def set_access(self, address: str, allowed: bool) -> None:
        entity = f"client.{self.settings.filesystem}"
        before = self.ask("auth get", entity=entity)[0]["caps"]
        after = with_access(before, self.settings.mesh_network, address, allowed)
        if after != before:
            self.ask("auth caps", entity=entity, caps=[word for pair in after.items() for word in pair])

    def blocklisted(self, address: str) -> set[str]:
        return {client for entry in self.ask("osd dump")["blocklist"] if (client := client_at(address, entry))}

    def blocklist(self, clients: set[str], seconds: float) -> None:
        # The monitors commit about one map per second, with all changes that are waiting.
        with ThreadPoolExecutor(32) as pool:
            list(pool.map(lambda one: self.ask("osd blocklist", blocklistop="add", addr=one, expire=seconds), clients))

    def mounts(self, filesystem: Any, address: str) -> set[str]:
        servers = self.ask("fs get", fs_name=self.settings.filesystem)["mdsmap"]["info"].values()
        active = [one["gid"] for one in servers if one["state"] == "up:active" and "laggy_since" not in one]
        if not active:
            raise Unavailable("no metadata server is active")
        command = json.dumps({"prefix": "session ls", "format": "json"})
        return {
            client
            for gid in active
            for session in result_of("session ls", *filesystem.mds_command(str(gid), command, b""))
            if session["client_metadata"].get("entity_id") == self.settings.filesystem and session["state"] != "closed"
            if (client := client_at(address, session["inst"]))
        }

    def flags(self) -> None:
        print(self.ask("osd dump")["flags"], flush=True)

    def block(self, address: str) -> None:
        self.set_access(address, False)
        # An attribute, since the library may hang when it is shut down.
        self.filesystem = importlib.import_module("cephfs").LibCephFS(rados_inst=self.cluster)
        self.filesystem.init()
        # A metadata server blocklists silent clients by itself, but only for an hour.
        clients = self.mounts(self.filesystem, address) | self.blocklisted(address)
        self.blocklist(clients, BLOCKED_SECONDS)
        # A mount may have got its ticket just before the change, and its session just after.
        time.sleep(1)
        late = self.mounts(self.filesystem, address) - clients
        self.blocklist(late, BLOCKED_SECONDS)
        # The server ends the sessions of blocklisted clients, and makes all others wait for that map: the epoch barrier.
        while self.mounts(self.filesystem, address) & (clients | late):
            time.sleep(0.5)

    def unblock(self, address: str) -> None:
        self.blocklist(self.blocklisted(address), GONE_SECONDS)
        self.set_access(address, True)


def result_of(prefix: str, code: int, output: bytes, message: str) -> Any:
    if code != 0:
        raise Unavailable(f"`{prefix}` has failed: {message or os.strerror(abs(code))}")
    return json.loads(output) if output.strip() else None


if __name__ == "__main__":
    try:
        connection = Connection(Settings(**json.loads(sys.argv[1])))
        getattr(connection, sys.argv[2])(*sys.argv[3:])
    except Exception as error:
        print(error, file=sys.stderr, flush=True)
        os._exit(1)
    os._exit(0)
