/**
 * Backups of the lab's hosts: made, restored, and found again after everything that goes with them
 * has been changed by hand. Not proved here: somebody else's server, and a restored cluster with a
 * worker that is no control plane.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { eventually, LabSite } from "../support/site";
import { lineOf, type Remark } from "../support/steps";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const papers = "/srv/papers";
const passphrase = "correct horse battery staple";

function declare(backups?: object): void {
  const document = parseDocument(before);
  document.set("backups", backups);
  // Only the hosts are backed up.
  document.setIn(["releases", "visits", "allow"], ["no-backup"]);
  writeFileSync(inventory, backups === undefined ? before : document.toString());
}

let site: LabSite;
/** Path and text of the stack's configuration. */
let settings: [string, string];
beforeAll(async () => {
  site = await LabSite.open();
  const path = site.environment["PULUMI_OPTION_CONFIG_FILE"]!;
  settings = [path, readFileSync(path, "utf8")];
  await site.on(
    "node1",
    `mkdir -p ${papers}/old && cd ${papers} && seq 100000 >long && echo a >old/a && chmod 0600 old/a`,
  );
  await choose(passphrase);
  declare({ to: "gate:/srv/backups", folders: ["/etc", papers] });
  await site.up();
});
afterAll(async () => {
  declare();
  await site.up();
  writeFileSync(...settings);
  expect(await site.on("gate", "ls /srv/backups")).toBe("gate\nnode1\nnode2\nnode3\n");
  await site.on("gate", "rm -r /srv/backups");
  await site.on("node1", `rm -r ${papers}`);
});

const choose = (text: string) =>
  site.on("workstation", `pulumi config set --secret croft:backupPassphrase '${text}'`);
const restore = (...args: readonly string[]) =>
  site.run("node", ["dist/program/croft.js", "restore", "--stack", "lab", ...args], 1200);
const rows = async () => (await site.preview()).map(lineOf);
/** Without the one warning that depends on today's date. */
const textsOf = (remarks: readonly Remark[]) =>
  remarks.map(({ text }) => text).filter((text) => !text.includes("out of support since"));

test("a second preview is empty, and no host has a backup yet", async () => {
  expect(await rows()).toEqual([]);
  expect((await restore()).stdout).toBe(
    ["gate", "node1", "node2", "node3"].map((host) => `${host}: no backup yet\n`).join(""),
  );
});

// Broken by: a passphrase in an environment, which every process of root can read.
test("a backup is made, and shows its passphrase to nobody", async () => {
  const check =
    "grep -qsaf /etc/borgmatic/croft/passphrase /proc/[0-9]*/cmdline /proc/[0-9]*/environ";
  const make = `systemctl start croft-backup & job=$!
    while kill -0 $job 2>/dev/null; do ${check} && echo seen; sleep 0.2; done
    wait $job && echo made; journalctl -q -u croft-backup | grep -cf /etc/borgmatic/croft/passphrase`;
  expect(await site.on("node1", `${make}; true`)).toBe("made\n0\n");
  const { stdout } = await site.run("pulumi", ["stack", "export"]);
  expect(stdout).toContain("HostBackup");
  expect(stdout).not.toContain(passphrase);
});

test("a deleted folder comes back as it was", async () => {
  const state = `cd ${papers} && find . -printf '%p %m %u %s %t\\n' | sort && cat long old/a | sha256sum`;
  const was = await site.on("node1", state);
  await site.on("node1", `rm -r ${papers}`);
  const asked = await restore("node1", papers);
  expect(asked.stdout).toContain("  2 files will be created, and 0 files overwritten.\n");
  expect(asked.code).toBe(1);
  expect((await restore("node1", papers, "--yes")).stdout).toContain("node1: restored\n");
  expect(await site.on("node1", state)).toBe(was);
});

// The last 32 bytes of a snapshot are the SHA-256 of the others.
test("the cluster's snapshot is in the backup of one control plane, and intact", async () => {
  await restore("node1", "/var/lib/croft/backups/cluster", "--to", `${papers}/new`, "--yes");
  const sums = `cd ${papers}/new/cluster && head -c -32 etcd.db | sha256sum | cut -c1-64; tail -c 32 etcd.db | od -An -v -tx1 | tr -d ' \\n'`;
  const [computed, last] = (await site.on("node1", sums)).trim().split("\n");
  expect(last).toBe(computed);
});

test("a host's key opens its own repository, and nothing else", async () => {
  const ssh = "ssh -F /etc/borgmatic/croft/ssh_config backups";
  const borg = `export HOME=/var/lib/croft/backups BORG_RSH="ssh -F /etc/borgmatic/croft/ssh_config" BORG_PASSCOMMAND="cat /etc/borgmatic/croft/passphrase"`;
  expect(await site.on("node2", `timeout 10 ${ssh} id </dev/null 2>&1 | grep uid=; true`)).toBe("");
  const other = `${borg}; borg list ssh://backups/srv/backups/node1 2>&1; true`;
  expect(await site.on("node2", other)).toMatch(/not allowed/);
});

// Broken by: a lock that outlives its process.
test("a backup that was cut off spoils nothing", async () => {
  // The processes are stopped first, so that Borg cannot release its lock before the kill.
  const cut = `locked() { ls /var/lib/croft/backups/.cache/borg/*/lock.exclusive/* >/dev/null 2>&1; }
    systemctl start --no-block croft-backup
    for _ in $(seq 3000); do
      if locked; then systemctl kill -s STOP croft-backup; locked && break; systemctl kill -s CONT croft-backup; fi
      sleep 0.02
    done
    systemctl kill -s KILL croft-backup
    while [ "$(systemctl show -P MainPID croft-backup)" != 0 ]; do sleep 0.2; done
    systemctl show -P Result croft-backup; locked && echo locked`;
  expect(await site.on("node2", cut)).toBe("signal\nlocked\n");
  const again = "systemctl start croft-backup; systemctl show -P Result croft-backup";
  expect(await site.on("node2", again)).toBe("success\n");
});

test("what is changed by hand shows, and is restored", async () => {
  await site.on("node1", "echo other >/etc/borgmatic/croft/passphrase");
  await site.on("node2", "systemctl disable --now croft-backup.timer");
  await site.on("node3", "echo '# mine' >>/etc/borgmatic/croft/config.yaml");
  await site.on(
    "gate",
    "rm -r /srv/backups/node3; sed -i /croft-backups-node2/d /root/.ssh/authorized_keys",
  );
  expect(await rows()).toEqual([
    "update croft:backups:HostBackup backups-node1: passphrase",
    "create croft:backups:HostBackup backups-node3: ",
    "create croft:host:AuthorizedKey backups-node2: ",
    'update croft:host:Files backups-node3: files["/etc/borgmatic/croft/config.yaml"].content',
    "update croft:host:Service backups-node2: active, enablement",
  ]);
  await site.up();
  expect(await rows()).toEqual([]);
});

test("the repositories follow a changed passphrase", async () => {
  await choose("another horse");
  await site.up();
  expect(await rows()).toEqual([]);
  expect((await restore("node1")).stdout.split("\n").length).toBe(2);
});

test("a lost state comes back, and the next preview is empty", async () => {
  const kept = await site.run("node", [
    "dist/program/croft.js",
    "backup",
    "state",
    "--stack",
    "lab",
  ]);
  expect(kept.stdout, kept.stderr).toBe("The state of lab is in the backups of gate.\n");
  expect(textsOf((await site.previewWithRemarks()).remarks)).toEqual([]);
  // Without their inputs: each import encrypts the secrets again.
  const names = async () => (await site.resources()).map(({ kind, name }) => `${kind} ${name}`);
  const resources = await names();
  const lose = "import json, sys; s = json.load(sys.stdin); del s['deployment']['resources']";
  await site.on(
    "workstation",
    `pulumi stack export | python3 -c "${lose}; json.dump(s, sys.stdout)" | pulumi stack import`,
  );
  expect(await names()).toEqual([]);
  const done = await restore("state");
  expect(done.stdout, done.stderr).toContain(
    "  pulumi stack import --file restored/lab/state.json\n",
  );
  await site.on("workstation", "pulumi stack import --file restored/lab/state.json");
  expect(await names()).toEqual(resources);
  expect(await rows()).toEqual([]);
  rmSync("restored", { recursive: true });
});

test("a preview reports backups that are missing", async () => {
  await site.on("node1", "touch -d '3 days ago' /var/lib/croft/backups/done");
  const { steps, remarks } = await site.previewWithRemarks();
  expect(steps).toEqual([]);
  expect(textsOf(remarks)).toEqual(["warning: node1: its newest backup is 3 days old"]);
});

const nodes = ["node1", "node2", "node3"];
const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);

/** Writes a key of no meaning to etcd so many times. @returns the revision after that */
async function revisionAfter(writes: number): Promise<number> {
  const curl = `curl -sS --no-progress-meter --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key -d '{"key":"YWdl"}'`;
  const kv = "https://localhost:2379/v3/kv";
  const write = writes === 0 ? ":" : `${curl} --parallel '${kv}/put?n=[1-${writes}]' >/dev/null`;
  const said = await site.on("node1", `cd /etc/kubernetes/pki/etcd; ${write}; ${curl} ${kv}/range`);
  return Number((JSON.parse(said) as { header: { revision: string } }).header.revision);
}

/** Makes a Service, which answers on a node only once its kube-proxy has heard of it. */
async function proxiesSee(name: string): Promise<void> {
  const expose = `expose deployment visits --name ${name} --port 80 --target-port 8080`;
  const address = await kubectl(`-n visits ${expose} -o jsonpath={.spec.clusterIP}`);
  const visit = `curl -s -m 3 -o /dev/null -w '%{http_code}' http://${address}/livez; true`;
  for (const node of nodes)
    await eventually(`the Service ${name} on ${node}`, 90, async () =>
      (await site.on(node, visit)).trim() === "200" ? true : undefined,
    );
}

// Broken by: a member that still had the later data; a kube-proxy that waits for the revisions
// after those it has seen.
test("the cluster comes back from an old snapshot after its data and keys were deleted on all control planes", async () => {
  const page = await site.output("page");
  const visits = async () => {
    const said = await eventually("the web app", 120, () => site.fetch(page));
    return Number(/visit <b>(\d+)<\/b>/.exec(said)?.[1]);
  };
  await site.on("node1", "systemctl start croft-backup");
  const count = await visits();
  const saved = await revisionAfter(0);
  const seen = await revisionAfter(10_000);
  expect(seen - saved).toBeGreaterThan(5000);
  await proxiesSee("lost");
  for (const node of nodes) await site.on(node, "rm -rf /var/lib/etcd/* /etc/kubernetes");
  const began = Date.now();
  const done = await restore("--cluster", "--yes");
  expect(done.code, `${done.stdout}\n${done.stderr}`).toBe(0);
  const restored = Date.now();
  await site.up();
  const [first, second] = [restored - began, Date.now() - restored].map((ms) => ms / 1000);
  process.stderr.write(
    `the cluster was back after ${first} s, and healthy after ${second} s more\n`,
  );
  expect(await visits()).toBe(count + 1);
  expect(await kubectl("-n visits get service lost --ignore-not-found")).toBe("");
  try {
    await proxiesSee("later");
  } finally {
    await kubectl("-n visits delete service later --ignore-not-found");
  }
  // Each node has one, which is gone only when its kubelet has seen that.
  await kubectl("-n kube-system delete pod -l k8s-app=kube-proxy --timeout=120s");
  await kubectl("-n kube-system rollout status daemonset/kube-proxy --timeout=120s");
  expect(await revisionAfter(0), "etcd must not have caught up by itself").toBeLessThan(seen);
  await site.quiet(300);
}, 3_600_000);
