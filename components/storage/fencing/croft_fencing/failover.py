"""Automatic failover. Every control plane watches by itself, and the one that gets the lock takes the next step."""

from __future__ import annotations

import fcntl
import os
import time
from contextlib import suppress

from .api import Object
from .errors import Unavailable
from .fence import NODES, Fences, address_of, name_of, stage_of
from .heartbeats import BOOT_SECONDS, Heartbeats
from .settings import Settings

HEARTBEATS = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
# What a healthy kubelet needs to renew its Lease, once it can reach the API again.
RECONNECT_SECONDS = 25
# Longer than it takes to notice that the host of `power cycle` is silent.
PAUSE_SECONDS = 90


class Failover:
    def __init__(self, settings: Settings, fences: Fences, delay: float) -> None:
        self.settings, self.fences, self.api = settings, fences, fences.api
        self.heartbeats = Heartbeats(delay)
        self.stages: dict[str, str] = {}
        # Why a node that should be failed over is not.
        self.obstacles: dict[str, str] = {}

    def poll(self, now: float) -> None:
        try:
            nodes = self.api.items(NODES)
            leases = self.api.items(HEARTBEATS)
        except Unavailable:
            self.heartbeats.postpone(self.stages, now + RECONNECT_SECONDS)
            raise
        self.stages = {name_of(node): stage_of(node) for node in nodes}
        renewals = {name_of(one): one["spec"].get("renewTime", "") for one in leases if name_of(one) in self.stages}
        self.heartbeats.observe(now, renewals)
        self.heartbeats.postpone(map(name_of, filter(is_shutting_down, nodes)), now + BOOT_SECONDS)

        self.obstacles = {
            name: "Ceph has not completed its fence" for name, stage in self.stages.items() if stage == "blocking"
        }
        waiting = [name for name, stage in self.stages.items() if stage in ("blocking", "stopped", "mounted")]
        if name := next(iter(waiting), None) or self.lost_node(now):
            with self.api.lock(self.settings.host):
                self.advance(name)

    def lost_node(self, now: float) -> str | None:
        silent = self.heartbeats.silent()
        # A node that was drained or shut down has nothing to fail over.
        candidates = [name for name in silent if not self.stages[name] and self.fences.movable_pods(name)]
        if not candidates:
            return None
        try:
            if self.is_paused():
                self.heartbeats.postpone(candidates, now + BOOT_SECONDS)
                return None
        except Unavailable:
            self.obstacles = dict.fromkeys(candidates, "Ceph has no quorum")
            raise
        if len(candidates) > 1 or self.settings.host in silent:
            # The fault is probably in what they share, and they will not all return in the same second.
            self.heartbeats.postpone(candidates, now + RECONNECT_SECONDS)
            self.obstacles = dict.fromkeys(candidates, "several hosts are silent")
        elif any(stage not in ("", "held") for stage in self.stages.values()):
            self.obstacles = dict.fromkeys(candidates, "another host is fenced already")
        elif self.heartbeats.is_lost(candidates[0]):
            return candidates[0]
        return None

    def is_paused(self) -> bool:
        with suppress(FileNotFoundError), open(self.settings.patch_lock) as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                return True
        with suppress(FileNotFoundError):
            if time.time() - os.path.getmtime(self.settings.pause_file) < PAUSE_SECONDS:
                return True
        # `power off` and the shutdown on battery begin with these flags, which outlast the reboots.
        return {"noout", "norecover"} <= set(self.fences.ceph.flags())

    def advance(self, name: str) -> None:
        nodes = {name_of(node): node for node in self.api.items(NODES)}
        if {one: stage_of(node) for one, node in nodes.items()} != self.stages:
            # Another control plane has had the lock meanwhile.
            return
        if self.stages[name] == "mounted":
            self.fences.admit(name)
        elif self.stages[name] == "stopped":
            self.fences.unblock(name, address_of(nodes[name]))
        else:
            self.fences.fence(name, address_of(nodes[name]), "blocked")


def is_shutting_down(node: Object) -> bool:
    """See `ShutdownStatus` in Kubernetes' pkg/kubelet/nodeshutdown."""
    return any("node is shutting down" in one.get("message", "") for one in node["status"].get("conditions", []))
