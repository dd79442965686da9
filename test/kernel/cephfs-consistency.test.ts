/**
 * The kernel's CephFS driver beside a host with ceph-fuse. The virtual machine mounts it by hand,
 * with the key of the hosts. The test creates the site, and removes it. Not proved here: two
 * machines with the kernel's driver.
 */
import { afterAll, beforeAll, describe } from "vitest";
import { parseDocument } from "yaml";
import type { VirtualMachine } from "../../lab/machine/machine";
import { run } from "../../lab/twin/run";
import { consistencyTests, type Mounter, mounterOf } from "../lab/support/cephfs/matrix";
import { inventoryOf } from "../lab/support/own-site";
import { LabSite } from "../lab/support/site";
import { startMachine, storageOf } from "./support/site";

const stack = "drivers";
const storage = { ...storageOf(stack), replicas: 1 };
const inventory = parseDocument(inventoryOf(stack, { node1: ["storage"] }, { storage }));

let site: LabSite;
let machine: VirtualMachine;

beforeAll(async () => {
  LabSite.declare(stack, inventory.toString());
  site = await LabSite.raise(stack);
  machine = await startMachine(stack, { name: "machine", number: 50 });
  const { facts, hostKey } = machine;
  const host = { class: "box", address: facts.address, mesh: "10.66.0.50", hostKey };
  inventory.setIn(["hosts", "machine"], host);
  LabSite.declare(stack, inventory.toString());
  await site.up();
  const key = await site.on("node1", "awk '/key =/ { printf $3 }' /etc/croft/ceph/home/keyring");
  const table = `10.66.0.11:/ /srv/home ceph name=home,secret=${key},mds_namespace=home,noatime 0 0\n`;
  const mount = "cat >>/etc/fstab && mkdir -p /srv/home && mount /srv/home";
  await run("ssh", [...machine.login, mount], { input: table, timeoutSeconds: 600 });
});

afterAll(async () => {
  await machine?.remove();
  await LabSite.remove(stack);
});

const fuse = mounterOf(() => site, "node1");
const kernel: Mounter = {
  login: () => Promise.resolve(machine.login),
  sh: (text) => machine.sh(text),
};

describe("the kernel's driver beside ceph-fuse", () => consistencyTests(kernel, fuse));
describe("ceph-fuse beside the kernel's driver", () => consistencyTests(fuse, kernel));
