/** A release's own backups on CephFS, kept on another host. A real database is in 5-compose-migration.test.ts. Not proved: NFS, charts. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { labImage } from "./support/images";
import { eventually, LabSite } from "./support/site";
import { statusOf } from "./support/status";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const folder = "/srv/home/volumes/ledger/ledger-data";

const ledger = {
  image: labImage("flannel"),
  entrypoint: ["sh", "-c"],
  command: [
    "trap 'sleep 5; echo end >>/data/log; exit' TERM; echo start >>/data/log; sleep infinity & wait",
  ],
  // Not the host that backs it up.
  host: "node2",
  user: 1234,
  memory: "64Mi",
  volumes: { "/data": "1Gi" },
};

let site: LabSite;
const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const replicas = () => kubectl("-n ledger get deployment ledger -o jsonpath={.spec.replicas}");

async function inLedger(text: string): Promise<string> {
  await kubectl("-n ledger rollout status deployment/ledger --timeout=180s");
  return kubectl(`-n ledger exec deployment/ledger -c ledger -- sh -c 'cd /data; ${text}'`);
}

async function croft(command: string, ...more: readonly string[]): Promise<void> {
  const args = ["dist/program/croft.js", command, "--release", "ledger", "--stack", "lab"];
  const { code, stdout, stderr } = await site.run("node", [...args, ...more]);
  expect(code, stdout + stderr).toBe(0);
}

beforeAll(async () => {
  site = await LabSite.open();
  await site.on("node1", "rm -rf /srv/home/volumes/ledger");
  const document = parseDocument(before);
  document.setIn(["releases", "ledger"], ledger);
  document.set("backups", {
    to: "gate:/srv/backups",
    folders: ["/etc/ssh"],
    releases: { ledger: { before: { ledger: "cat /data/rows | cat >/data/dump" } } },
  });
  writeFileSync(inventory, document.toString());
  await site.up();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.up();
  await site.on("gate", "rm -rf /srv/backups");
  await site.on("node1", `rm -rf ${folder}/before-restore-*`);
});

test("a release comes back as it was when it had ended, and the others go on", async () => {
  const others = () => kubectl("-n visits get pods -o jsonpath={..containerID}");
  const running = await others();
  expect(running).toContain("containerd://");
  await inLedger("echo one >rows");
  await croft("backup");
  await inLedger("echo damaged >rows; touch later");
  await croft("restore", "--yes");
  expect(await inLedger("ls; cat rows dump log; stat -c %u rows")).toBe(
    "dump\nlog\nrows\none\none\nstart\nend\nstart\n1234\n",
  );
  expect(await site.on("node3", `cat ${folder}/before-restore-*/rows`)).toBe("damaged\n");
  expect(await others()).toBe(running);
});

test("a release starts again when its backup is killed", async () => {
  const scaledTo = (count: string) =>
    eventually(`${count} replicas of ledger`, 240, async () =>
      (await replicas()).trim() === count ? true : undefined,
    );
  await site.on("node1", "systemctl start --no-block croft-backup");
  await scaledTo("0");
  await site.on("node1", "systemctl kill -s KILL croft-backup; true");
  await scaledTo("1");
  expect(await site.on("node1", "systemctl show -P Result croft-backup")).toBe("signal\n");
});

test("a preview reports a failed dump, and has nothing to change", async () => {
  await inLedger("rm rows");
  await site.on("node1", "! systemctl start croft-backup");
  await inLedger("true");
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  expect(remarks.map(({ text }) => text).join("\n")).toMatch(
    /node1: its last backup has failed: error: release ledger: .* in ledger: cat: .*No such file/,
  );
});

test("so does the status, which counts only backups that have succeeded", async () => {
  await site.on("gate", "systemctl start croft-backup");
  const { problems, layers } = await statusOf(site);
  expect(problems.join("\n")).toMatch(/node1: the last backup has failed: .*release ledger/);
  expect(layers["backups"]?.summary).toMatch(/^1 of 4 hosts backed up/);
});
