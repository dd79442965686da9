"""When a node is fenced. The API, Ceph and the clock are simulated; test/lab/storage/failover has the real ones."""

import fcntl
import tempfile
import unittest
from contextlib import nullcontext, suppress
from pathlib import Path
from types import SimpleNamespace

from croft_fencing.errors import Unavailable
from croft_fencing.failover import HEARTBEATS, Failover
from croft_fencing.fence import NODES, STAGE, TAINT, Fences, stage_of


def pod(owner="ReplicaSet", phase="Running"):
    metadata = {"namespace": "book", "ownerReferences": [{"kind": owner}]}
    return {"metadata": metadata, "spec": {}, "status": {"phase": phase}}


class Site:
    """Stands for both the API and Ceph. A node's address is its name."""

    def __init__(self):
        self.nodes = {
            name: {
                "metadata": {"name": name, "resourceVersion": "1"},
                "spec": {"taints": [{"key": "own"}]},
                "status": {"addresses": [{"type": "InternalIP", "address": name}]},
            }
            for name in "abc"
        }
        self.pods = {name: [pod()] for name in self.nodes}
        self.renewals, self.events, self.down, self.ceph_flags = {}, [], set(), []

    def need(self, part):
        if part in self.down:
            raise Unavailable(part)

    def items(self, path):
        self.need("etcd")
        if path == HEARTBEATS:
            return [{"metadata": {"name": name}, "spec": {"renewTime": at}} for name, at in self.renewals.items()]
        return list(self.nodes.values()) if path == NODES else self.pods[path[-1]]

    def request(self, method, path, body=None):
        node = self.nodes[path[-1]]
        if method == "PATCH":
            node["metadata"]["annotations"] = {STAGE: body["metadata"]["annotations"][STAGE] or ""}
            node["spec"].update(body["spec"])
            self.events.append(stage_of(node) + (" with taint" if TAINT in node["spec"]["taints"] else ""))
        return node

    def delete(self, collection, item):
        self.events.append("delete pod")

    def lock(self, holder):
        return nullcontext()

    def flags(self):
        self.need("monitors")
        return self.ceph_flags

    def block(self, address):
        self.need("mds")
        self.events.append(f"block {address}")

    def unblock(self, address):
        self.events.append(f"unblock {address}")


FAILOVER = ["blocking", "block c", "blocked with taint", "delete pod"]


class FailoverTest(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.settings = SimpleNamespace(host="a", patch_lock=folder / "lock", pause_file=folder / "pause")
        self.site, self.now = Site(), 0
        self.failover = Failover(self.settings, Fences(self.site, self.site), 60)
        self.expect([], 20)

    def expect(self, events, seconds, silent=""):
        self.site.events = []
        for _ in range(seconds):
            self.now += 1
            self.site.renewals.update({name: str(self.now) for name in self.site.nodes if name not in silent})
            with suppress(Unavailable):
                self.failover.poll(self.now)
        self.assertEqual(self.site.events, events)

    def expect_time_to_boot(self):
        self.expect([], 890, "c")
        self.expect(FAILOVER, 20, "c")

    def test_ceph_blocks_a_node_after_the_delay_and_before_its_pods_go(self):
        self.expect([], 59, "c")
        self.expect(FAILOVER, 1, "c")

    def test_each_step_of_the_return_waits_for_the_host(self):
        self.expect(FAILOVER, 60, "c")
        self.expect([], 1000)
        node = self.site.nodes["c"]
        node["metadata"]["annotations"][STAGE] = "stopped"
        self.expect(["unblock c", "unblocked with taint"], 1000)
        node["metadata"]["annotations"][STAGE] = "mounted"
        self.expect([""], 1000)
        self.assertEqual(node["spec"]["taints"], [{"key": "own"}])

    def test_pods_stay_until_the_fence_is_complete(self):
        self.site.down = {"mds"}
        self.expect(["blocking"] * 3, 62, "c")
        self.site.down = set()
        self.expect(FAILOVER, 10, "c")

    def test_it_needs_the_quorum_of_ceph(self):
        self.site.down = {"monitors"}
        self.expect([], 1000, "c")
        self.assertEqual(self.failover.obstacles, {"c": "Ceph has no quorum"})

    def test_nodes_get_time_to_reconnect_when_etcd_has_its_quorum_again(self):
        self.site.down = {"etcd"}
        self.expect([], 100, "abc")
        self.site.down = set()
        self.expect([], 20, "c")
        self.expect(FAILOVER, 10, "c")

    def test_after_a_power_cut_a_host_may_be_late(self):
        self.site.down = {"etcd"}
        self.expect([], 1000, "abc")
        self.site.down = set()
        self.expect_time_to_boot()

    def test_of_two_silent_nodes_none_is_fenced_even_if_one_returns_first(self):
        self.expect([], 1000, "bc")
        self.assertEqual(self.failover.obstacles, dict.fromkeys("bc", "several hosts are silent"))
        self.expect([], 20, "c")

    def test_a_second_host_is_not_fenced(self):
        self.expect(FAILOVER, 60, "c")
        self.expect([], 1000, "bc")
        self.assertEqual(self.failover.obstacles, {"b": "another host is fenced already"})

    def test_a_drained_node_is_left_alone_and_hinders_nothing(self):
        self.site.pods["b"] = [pod("DaemonSet"), pod("Node"), pod(phase="Failed")]
        self.expect([], 1000, "b")
        self.expect(FAILOVER, 60, "bc")

    def test_a_reboot_gets_time(self):
        self.site.nodes["c"]["status"]["conditions"] = [{"message": "node is shutting down"}]
        self.expect([], 50, "c")
        self.site.nodes["c"]["status"]["conditions"] = [{"message": "Kubelet stopped posting node status."}]
        self.expect_time_to_boot()

    def test_it_pauses_during_a_patch(self):
        with open(self.settings.patch_lock, "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.expect([], 2000, "c")
        self.expect_time_to_boot()

    def test_it_pauses_for_power_off_and_a_shutdown_on_battery(self):
        self.site.ceph_flags = ["noout", "nobackfill", "norebalance", "norecover"]
        self.expect([], 2000, "c")
        self.site.ceph_flags = ["noout"]
        self.expect_time_to_boot()

    def test_it_pauses_for_a_power_cycle(self):
        self.settings.pause_file.touch()
        self.expect([], 40, "c")
        self.settings.pause_file.unlink()
        self.expect_time_to_boot()
