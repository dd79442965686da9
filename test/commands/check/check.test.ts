/** The built command, in projects of its own and with nothing but Node.js on its PATH. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse, stringify } from "yaml";
import { renderLock } from "#artifacts/lock";
import { everyArtifact } from "../../support/artifacts";
import { type Document, inventories, siteOf, stackDocument } from "../../support/stacks";

const root = join(__dirname, "../../..");

function check(stack: string, cwd = root, ...options: string[]) {
  const args = [join(root, "dist/program/croft.js"), "check", "--stack", stack, ...options];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd,
    env: {},
    encoding: "utf8",
  });
  return { status, stdout, stderr };
}

const trio: Document = { ...stackDocument("trio"), releases: {} };
const { lock } = everyArtifact(siteOf(trio));

/** Checks a site that has been set up, from a folder below its project. */
function checkOwn(document: Document, lockText: string | undefined) {
  const project = mkdtempSync(join(tmpdir(), "croft-check-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  for (const folder of ["stacks", "artifacts"]) mkdirSync(join(project, folder));
  writeFileSync(join(project, "Pulumi.yaml"), "name: croft\n");
  writeFileSync(join(project, "stacks/home.yaml"), stringify(document));
  if (lockText !== undefined) writeFileSync(join(project, "artifacts/lock.yaml"), lockText);
  return check("home", join(project, "stacks"));
}

test.each(inventories)("the example %s is valid as a new site", (name) => {
  const { status, stdout, stderr } = check(name);
  expect([status, stderr]).toEqual([0, ""]);
  expect(stdout).toContain(
    `stacks/${name}.yaml is valid. Before the first \`npx croft up\`, run \`npx croft trust`,
  );
});

test.each(inventories)("the example %s has the defaults, and causes no warning", (name) => {
  // Without a PATH, there may be no Helm.
  const warnings = check(name).stdout.match(/^warning: (?!.*has no Helm).*/gm);
  expect([stackDocument(name)["defaults"], warnings]).toEqual([2027, null]);
});

test("it lists hosts, layers and releases", () =>
  expect(check("lab").stdout).toContain(`host   address     mesh        architecture  roles
gate   10.77.0.10  10.66.0.10  amd64         load-balancer
node1  10.77.0.11  10.66.0.11  amd64         control-plane, storage, worker
node2  10.77.0.12  10.66.0.12  amd64         control-plane, storage, worker
node3  10.77.0.13  10.66.0.13  amd64         control-plane, storage, worker

mesh            WireGuard in 10.66.0.0/24, with laptop
load balancing  HAProxy on gate
Kubernetes      v1.36.8 by kubeadm with flannel, 3 control planes, 3 workers
Ceph            20.2.6 on 3 disks, replication 3, CephFS at /srv/home
volumes         in /srv/home/volumes

release  from                 ports
visits   chart charts/visits  80`));

test("the README's inventory is valid", () => {
  const [, text = ""] =
    /```yaml\n([^]*?)```/.exec(readFileSync(join(root, "README.md"), "utf8")) ?? [];
  const { status, stdout, stderr } = checkOwn(parse(text) as Document, undefined);
  expect([status, stderr]).toEqual([0, ""]);
  expect(stdout).toContain("Traefik for home.internal, git.home.internal");
});

test("it warns of pods that write to one CephFS volume from several hosts", () => {
  const lab = parse(readFileSync(join(root, "stacks/lab.yaml"), "utf8")) as Document;
  const wiki = { image: "x.invalid/wiki:1", replicas: 2, volumes: { "/data": "1Gi" } };
  const { status, stdout } = checkOwn({ ...lab, releases: { wiki } }, undefined);
  expect(status).toBe(0);
  expect(stdout).toMatch(/^warning: the pods of wiki\/wiki can write to .* the same `host`$/m);
});

test("a site with host keys and a complete lock file passes", () => {
  const { status, stdout } = checkOwn(trio, renderLock(lock));
  expect([status, stdout.trim().split("\n").at(-1)]).toEqual([
    0,
    "stacks/home.yaml and artifacts/lock.yaml are valid.",
  ]);
});

const withHost = (fields: object): Document => ({
  ...trio,
  hosts: { ...trio.hosts, pc1: { ...trio.hosts["pc1"], ...fields } },
});

test.each<[string, Document, string | undefined, RegExp]>([
  [
    "a fault of the inventory",
    withHost({ mesh: "10.68.0.12" }),
    renderLock(lock),
    /stacks\/home.yaml:\d+:\d+ hosts\.pc\d\.mesh: /,
  ],
  [
    "one host without a key",
    withHost({ hostKey: undefined }),
    renderLock(lock),
    /hosts\.pc1\.hostKey: /,
  ],
  ["a deleted lock file", trio, undefined, /artifacts\/lock.yaml: cannot be read/],
  ["a broken lock file", trio, "- 1", /lock file has faults/],
  [
    "a missing hash",
    trio,
    renderLock(lock.filter(({ name }) => name !== "kubeadm")),
    /does not fit the inventory:\n.*kubeadm/,
  ],
])("%s fails", (_, document, lockText, message) => {
  const { status, stderr } = checkOwn(document, lockText);
  expect([status, stderr]).toEqual([1, expect.stringMatching(message)]);
});
