"""Prints the pods of this node that have a network of their own, with their TCP connections, as lines of JSON.

The kernel also lists a connection for a minute after it has ended. See proc_net(5).
"""

from __future__ import annotations

import json
import subprocess
from contextlib import suppress
from ipaddress import ip_address
from pathlib import Path
from typing import Any

CRICTL = ["crictl", "--config", "/dev/null", "--runtime-endpoint", "unix:///run/containerd/containerd.sock"]
CONNECTING, LISTENING = "02", "0A"


def cri(*arguments: str) -> str:
    return subprocess.check_output([*CRICTL, "--timeout", "30s", *arguments], text=True, stderr=subprocess.DEVNULL)


def endpoint(text: str) -> tuple[str, int]:
    """The address is in words of four bytes, each with the lowest first."""
    words, port = text.split(":")
    address = ip_address(b"".join(bytes.fromhex(words[at : at + 8])[::-1] for at in range(0, len(words), 8)))
    return str(getattr(address, "ipv4_mapped", None) or address), int(port, 16)


def connections_of(process: int) -> dict[str, Any]:
    tables = Path(f"/proc/{process}/net").glob("tcp*")
    rows = [line.split() for table in tables for line in table.read_text().splitlines()[1:]]
    sockets = [(endpoint(row[1])[1], endpoint(row[2]), row[3]) for row in rows]
    served = {port for port, _, state in sockets if state == LISTENING}
    connected = [(port, remote) for port, remote, state in sockets if state not in (CONNECTING, LISTENING)]
    return {
        "incoming": sorted({(remote[0], port) for port, remote in connected if port in served}),
        "outgoing": sorted({remote for port, remote in connected if port not in served}),
    }


for sandbox in cri("pods", "--state", "ready", "--quiet").split():
    # A pod may end meanwhile.
    with suppress(subprocess.CalledProcessError, OSError):
        pod = json.loads(cri("inspectp", sandbox))
        status = pod["status"]
        if address := status["network"]["ip"]:
            names = {key: status["metadata"][key] for key in ("namespace", "name")}
            connections = connections_of(pod["info"]["pid"])
            print(json.dumps({**names, "labels": status["labels"], "address": address, **connections}))
