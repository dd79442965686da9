/**
 * What two hosts with ceph-fuse read of each other's writes. Run it on a lab with Debian 13 too,
 * whose ceph-fuse has another libfuse. Not proved here: the kernel's driver, and writes that happen
 * at the same time.
 */
import { beforeAll } from "vitest";
import { consistencyTests, mounterOf } from "../support/cephfs/matrix";
import { LabSite } from "../support/site";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});

const host = (name: string) => mounterOf(() => site, name);
consistencyTests(host("node1"), host("node2"));
