/**
 * Applying the previous inventory again restores the previous site: after a change in every layer,
 * each resource and each host is as it was. Not proved here: a newer Kubernetes, which cannot be
 * downgraded (upgrades/kubernetes-upgrade), and sections that the lab's site does not have, which
 * their own tests remove again.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { loadKinds } from "#provider/kinds/registry";
import { LabSite } from "../support/site";
import { lineOf } from "../support/steps";
import { leftAlone, widened } from "../support/widened";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const hosts = ["gate", "node1", "node2", "node3"];

let site: LabSite;
let rows: unknown;
/** Kinds of the changed site without a step. */
let untouched: string[];
let machines: readonly HostState[];
beforeAll(async () => {
  site = await LabSite.open();
  rows = await described();
  machines = await Promise.all(hosts.map(readHost));
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.up();
  await site.lab("hosts");
});

/**
 * Resources with their inputs in clear text, except for what a read keeps for the next one, and the
 * number of Helm's revision, which only grows.
 */
async function described(): Promise<unknown> {
  const kinds = await loadKinds();

  const done = await site.run("pulumi", ["stack", "export", "--show-secrets"]);
  const { deployment } = JSON.parse(done.stdout) as {
    deployment: { resources: { urn: string; type: string; inputs?: Record<string, unknown> }[] };
  };
  const notes = (type: string) =>
    Object.entries(kinds.get(type)?.onChange ?? {}).flatMap(([name, f]) =>
      f === "kept" || (type === "croft:releases:ReleaseCheck" && name === "revision") ? name : [],
    );
  const comparable = (type: string, inputs: Record<string, unknown> = {}) =>
    Object.entries(inputs).filter(([name]) => !notes(type).includes(name));
  const rows = deployment.resources.map(({ urn, type, inputs }) => [urn, comparable(type, inputs)]);
  return Object.fromEntries(rows) as unknown;
}

/**
 * Those of "$@" that no package has installed, linked to a file of its own or written in its
 * postinst.
 */
const OF_NO_PACKAGE = `
for path; do
  target=$(readlink -f "$path")
  for known in "$path" "$target" "\${target#/usr}"; do dpkg -S "$known" >/dev/null 2>&1 && continue 2; done
  grep -qF -- "$path" /var/lib/dpkg/info/*.postinst || echo "$path"
done`;

interface HostState {
  /** Digest of everything under /etc and /usr/local, by path. */
  readonly files: ReadonlyMap<string, string>;
  /** Running services and the state of the network, in lines. */
  readonly live: string;
}

const FILES = `
find /etc /usr/local -xdev \\( -type f -o -type l \\) ! -path /etc/mtab ! -path /etc/ld.so.cache |
  sort | xargs -d '\\n' sha256sum 2>/dev/null
true
`;
const LIVE = `
systemctl list-units --type service --state running --plain --no-legend | awk '{ print $1 }' | grep -vE '^(user|ceph-|libpod|croft-)'
ip -br link | grep -Eo '^(wg|tinc|flannel|cni)[^ @]*'
cat /sys/class/net/wg0/mtu
ip route show | grep ^10.66.0 | sort
wg show wg0 allowed-ips | sort
nft list table inet croft 2>/dev/null
findmnt -rno TARGET /srv/home
true
`;

async function readHost(host: string): Promise<HostState> {
  const files = (await site.on(host, FILES)).trim().split("\n");
  return {
    files: new Map(files.map((line) => [line.slice(66), line.slice(0, 64)] as const)),
    live: await site.on(host, LIVE),
  };
}

test("a change in every layer is applied as its preview shows", async () => {
  writeFileSync(inventory, widened(before));
  await site.lab("hosts");
  const steps = await site.preview();
  expect((await site.up()).map(lineOf)).toEqual(steps.map(lineOf));
  expect(await site.preview()).toEqual([]);
  const ours = await loadKinds();
  const kinds = new Set((await site.resources()).map(({ kind }) => kind));
  untouched = [...kinds].filter(
    (candidate) => ours.has(candidate) && !steps.some(({ kind }) => kind === candidate),
  );
});

test("the previous inventory restores every resource", async () => {
  writeFileSync(inventory, before);
  const steps = await site.preview();
  expect((await site.up()).map(lineOf)).toEqual(steps.map(lineOf));
  expect(await site.preview()).toEqual([]);
  expect(await described()).toEqual(rows);
});

test.each(hosts)("%s is as it was, except for packages, which stay", async (host) => {
  const now = await readHost(host);
  const was = machines[hosts.indexOf(host)]!;
  expect(now.live).toBe(was.live);
  const changed = [...was.files].filter(([path, digest]) => now.files.get(path) !== digest);
  expect(changed.map(([path]) => path)).toEqual([]);
  const added = [...now.files.keys()].filter((path) => !was.files.has(path));
  const foreign = await site.on(host, `set -- ${added.join(" ")}${OF_NO_PACKAGE}`);
  expect(foreign).toBe("");
});

test("the change has touched every kind of the site that it can", () =>
  expect(untouched.sort()).toEqual(Object.keys(leftAlone).sort()));
