from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Settings:
    """The content of settings.json, which render.ts writes."""

    host: str
    # This host's own API server is used, so that fencing works while a load balancer does not.
    address: str
    api_port: int
    mesh_network: str
    # Also the name of the client that all nodes mount it with.
    filesystem: str
    ceph_conf: str
    ceph_client: str
    ceph_keyring: str
    # `npx croft patch` holds this lock, and `npx croft power cycle` touches the other file.
    patch_lock: str
    pause_file: str
