import unittest

from croft_fencing.caps import with_access
from croft_fencing.ceph import client_at

OPEN = {"mds": "allow rw fsname=home", "mon": "allow r fsname=home", "osd": "allow rw tag cephfs data=home"}


class CapsTest(unittest.TestCase):
    def test_a_fence_allows_the_rest_of_the_mesh(self):
        caps = with_access(OPEN, "10.66.0.0/30", "10.66.0.1", False)
        expected = {kind: f"{OPEN[kind]} network 10.66.0.0/32, {OPEN[kind]} network 10.66.0.2/31" for kind in OPEN}
        self.assertEqual(caps, {**expected, "mon": OPEN["mon"]})
        self.assertEqual(with_access(caps, "10.66.0.0/30", "10.66.0.1", False), caps)

    def test_lifting_one_fence_keeps_the_other(self):
        for mesh, one, other in [("10.66.0.0/24", "10.66.0.12", "10.66.0.13"), ("fd00::/64", "fd00::1", "fd00::a:2")]:
            both = with_access(with_access(OPEN, mesh, one, False), mesh, other, False)
            left = with_access(both, mesh, one, True)
            self.assertEqual(left, with_access(OPEN, mesh, other, False))
            self.assertEqual(with_access(left, mesh, other, True), OPEN)

    def test_only_clients_of_that_very_host_are_blocklisted(self):
        self.assertEqual(client_at("10.66.0.1", "client.4305 v1:10.66.0.1:0/3271"), "10.66.0.1:0/3271")
        self.assertEqual(client_at("fd00:0::1", "client.4305 [fd00::1]:0/7"), "[fd00::1]:0/7")
        for text in ["10.66.0.13:0/7", "110.66.0.1:0/7", "10.66.0.1:6800/7", "10.66.0.1:0/0"]:
            self.assertIsNone(client_at("10.66.0.1", text))
