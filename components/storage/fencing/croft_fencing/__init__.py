"""Fences nodes off the CephFS, and fails their pods over. It runs on control planes; see docs/guides/ceph.md#failover."""
