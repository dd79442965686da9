"""A fence, as the capabilities of the client that all nodes share: they allow the mesh network except for fenced hosts.

Blocklisting the host's address would also cut off its metadata server, manager, gateway and virtual disks, and expire.
See docs.ceph.com, "CephFS Client Capabilities", section "Network restriction".
"""

from __future__ import annotations

import re
from ipaddress import collapse_addresses, ip_network
from typing import Any

# The monitors stay open, so that a new mount fails at once instead of hanging.
RESTRICTED = ("mds", "osd")


def with_access(caps: dict[str, str], mesh: str, address: str, allowed: bool) -> dict[str, str]:
    """The capabilities with or without access from this address. Without any fence, they name no network."""
    host: Any = ip_network(address)
    before: list[Any] = [ip_network(one) for one in re.findall(r" network ([^,]+)", caps["mds"]) or [mesh]]
    others = [part for one in before for part in (one.address_exclude(host) if host.subnet_of(one) else [one])]
    after = list(collapse_addresses([*others, host] if allowed else others))

    def restricted(text: str) -> str:
        grant = text.split(" network ")[0]
        return grant if after == [ip_network(mesh)] else ", ".join(f"{grant} network {one}" for one in after)

    return {daemon: restricted(text) if daemon in RESTRICTED else text for daemon, text in caps.items()}
