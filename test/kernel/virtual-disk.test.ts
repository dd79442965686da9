/**
 * A disk from Ceph, on two virtual machines without a role. The test creates the site, and removes
 * it. Not proved here: a disk on a storage host, and pods on one.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import type { VirtualMachine } from "../../lab/machine/machine";
import { inventoryOf } from "../lab/support/own-site";
import { eventually, LabSite } from "../lab/support/site";
import { lineOf, type Step } from "../lab/support/steps";
import { startMachine, storageHosts, storageOf } from "./support/site";

const stack = "disks";
const before = inventoryOf(stack, storageHosts, { storage: storageOf(stack) });
const unit = "croft-disk-vault.service";
const image = "virtual-disks/vault/vault";
const folder = "/etc/croft/disks/vault";
const traces = `ls -d ${folder} /srv/vault /dev/rbd* /etc/systemd/system/${unit} 2>/dev/null || :`;

let site: LabSite;
let first: VirtualMachine;
let two: VirtualMachine;

function declare(host: string, size: string, offline?: string): void {
  const document = parseDocument(before);
  document.setIn(["classes", "machine"], { architecture: "amd64" });
  for (const {
    facts: { name, address },
    hostKey,
  } of [first, two]) {
    const mesh = address.replace(/.*\./, "10.66.0.");
    const state = name === offline ? { state: "offline" } : {};
    document.setIn(["hosts", name], { class: "machine", address, mesh, hostKey, ...state });
  }
  document.setIn(["storage", "virtualDisks"], { vault: { size, host, mountPoint: "/srv/vault" } });
  LabSite.declare(stack, document.toString());
}

const ceph = (text: string) => site.on("node1", `cephadm shell -- bash -ec '${text}'`);

const rows = (steps: readonly Step[]) =>
  steps.filter(({ name }) => name.startsWith("storage-disks")).map(lineOf);

async function expectRefusal(message: string): Promise<void> {
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(stdout + stderr).toContain(message);
  expect(code).not.toBe(0);
}

/** Waits until a shell text succeeds, also through a restart. */
const until = (machine: VirtualMachine, text: string) =>
  eventually(`${machine.facts.name}: ${text}`, 900, () => machine.sh(text).catch(() => undefined));

beforeAll(async () => {
  LabSite.declare(stack, before);
  site = await LabSite.raise(stack);
  await Promise.all([
    startMachine(stack, { name: "one", number: 51 }).then((machine) => (first = machine)),
    startMachine(stack, { name: "two", number: 52 }).then((machine) => (two = machine)),
  ]);
});

afterAll(async () => {
  await Promise.all([first?.remove(), two?.remove()]);
  await LabSite.remove(stack);
});

test("a host gets its disk, leaves it clean at a shutdown, and has it again after the boot", async () => {
  declare("one", "1Gi");
  await site.up();
  await first.sh("echo first >/srv/vault/file");
  await first.reboot();
  await until(first, `systemctl is-active ${unit}`);
  expect(await first.sh("cat /srv/vault/file")).toBe("first");
  const log = await first.sh(`journalctl -b -o cat -u ${unit}`);
  expect(log).toContain("/dev/rbd0: clean");
  expect(log).not.toContain("recovering journal");
  await site.quiet(600);
});

test("a second kernel is refused, even with the same key", async () => {
  const mapping = await first.sh(`cat ${folder}/mapping`);
  const map = `modprobe rbd; echo '${mapping}' | cat 2>&1 >/sys/bus/rbd/add_single_major || :`;
  expect(await two.sh(map)).toContain("Read-only file system");
});

test("it grows while it is in use, and does not shrink", async () => {
  await first.sh(
    "systemd-run --quiet --unit=at-work --working-directory=/srv/vault sleep infinity",
  );
  await first.sh(`systemctl disable --quiet ${unit}; echo >>${folder}/program`);
  await ceph("ceph osd pool set virtual-disks noscrub true");
  declare("one", "2Gi");
  expect(rows(await site.up())).toEqual([
    "update croft:storage:CephDiskImage storage-disks-vault: sizeGiB",
    "update croft:storage:CephDiskMount storage-disks-vault: enabled, files, sizeGiB",
    expect.stringContaining("CephDiskPool storage-disks: settings"),
  ]);
  expect(Number(await first.sh("df -m --output=size /srv/vault | tail -n 1"))).toBeGreaterThan(
    1900,
  );
  expect(await first.sh("systemctl is-active at-work")).toBe("active");
  declare("one", "1Gi");
  await expectRefusal("it cannot shrink; write `size: 2Gi`");
});

test("another host takes it over with its data", async () => {
  declare("two", "2Gi");
  await site.up();
  expect(await two.sh("cat /srv/vault/file")).toBe("first");
  expect(await first.sh(traces)).toBe("");
});

test("from an offline host too, but only once that is silent", async () => {
  await two.sh("echo second >/srv/vault/file; sync");
  declare("one", "2Gi", "two");
  await expectRefusal("10.66.0.52 is alive and has the disk");
  await two.sh("ip link set wg0 down");
  await eventually("the end of its watch", 300, async () =>
    (await ceph(`rbd status ${image}`)).includes("Watchers: none") ? true : undefined,
  );
  await site.up();
  expect(await first.sh("cat /srv/vault/file")).toBe("second");
});

test("that host does not get it back when it returns, even while nobody has it", async () => {
  await first.sh(`systemctl stop ${unit}`);
  await two.sh(
    "systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1s sh -c 'echo b >/proc/sysrq-trigger'",
  );
  await until(two, `journalctl -b -u ${unit} | grep 'does not accept'`);
  await ceph(`rbd feature disable ${image} exclusive-lock`);
  declare("one", "2Gi");
  expect(rows(await site.up())).toEqual([
    "update croft:storage:CephDiskImage storage-disks-vault: lockable",
    expect.stringMatching(/CephDiskMount storage-disks-vault: formerHosts.*, mounted$/),
  ]);
  expect(await two.sh(traces)).toBe("");
  expect(await first.sh("cat /srv/vault/file")).toBe("second");
  await site.quiet(600);
});

test("without its lines nothing is left, since `erase` has the site's name", async () => {
  LabSite.declare(stack, before);
  await site.up();
  expect(await first.sh(traces)).toBe("");
  expect(await ceph("ceph osd pool ls; ceph auth ls | grep ^client")).not.toContain("disk");
});
