import { expect, test } from "vitest";
import { cephConnections } from "../../lab/twin/ceph-mounts";

// Not proved here: that aborting a connection frees the processes that hang in it. That was tried
// by hand on the lab.

test("only CephFS is ended, not the workstation's own file systems in user space", () => {
  const mounts = [
    "210 180 0:93 / /srv/files rw,nosuid,nodev,relatime shared:88 - fuse.ceph-fuse ceph-fuse rw,user_id=0",
    "211 180 0:94 / /srv/more rw,relatime - fuse.ceph ceph-fuse rw,user_id=0",
    "212 180 0:51 /proc/meminfo /proc/meminfo rw,relatime - fuse.lxcfs lxcfs rw,user_id=0",
    "213 180 0:95 / /run rw,relatime - tmpfs tmpfs rw",
    "",
  ];
  expect(cephConnections(mounts.join("\n"))).toEqual(["93", "94"]);
  expect(cephConnections("")).toEqual([]);
});
