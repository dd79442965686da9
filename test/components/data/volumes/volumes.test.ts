/**
 * Dynamically provisioned volumes: their plan, the scripts that create them, and the graph. That
 * the provisioner understands its configuration is shown in test/lab/storage/volumes.test.ts, with
 * a substitute for upstream's image.
 */
import { execFileSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { planHost } from "#components/host/plan";
import { layers } from "#components/layers";
import { GivenUpNode } from "#components/data/volumes/kinds/given-up-node/resource";
import { planVolumes, volumesArtifactFaults } from "#components/data/volumes/plan";
import {
  renderConfiguration,
  renderErasure,
  renderProvisioner,
} from "#components/data/volumes/render";
import { everyArtifact } from "#test/support/artifacts";
import { ancestors } from "#test/support/graph";
import { recordingOf, siteOf, stackDocument } from "#test/support/stacks";

const document = stackDocument("lab");
const site = siteOf(document);
const plan = planVolumes(site)!;
const without = () => {
  const sections = Object.entries(stackDocument("lab")).filter(([name]) => name !== "volumes");
  return Object.fromEntries(sections) as typeof document;
};

test("volumes are folders of the shared filesystem", () => {
  expect(plan).toEqual({
    className: "shared",
    source: "the CephFS home",
    directory: "/srv/home/volumes",
    erase: [],
  });
  expect(planVolumes(siteOf(without()))).toBe(undefined);
});

test("the provisioner's image must be locked on a site with volumes", () => {
  const { lock, ...others } = everyArtifact(site);
  const sources = {
    ...others,
    lock: lock.filter(({ name }) => name !== "local-path-provisioner"),
  };
  expect(volumesArtifactFaults(site, sources).map(({ path }) => path)).toEqual([
    expect.stringMatching(/^artifacts\.local-path-provisioner\/[\d.]+\/amd64$/),
  ]);
  expect(volumesArtifactFaults(siteOf(without()), sources)).toEqual([]);
});

// Broken by: an empty volume, on the host's own disk, for a pod that starts before the mount.
test("nothing is created below the mount point of a node without its mount", () => {
  const fileOf = (name: string) =>
    planHost(
      layers,
      site,
      site.hosts.find((host) => host.name === name)!,
    ).files["/etc/tmpfiles.d/croft-volumes.conf"];
  expect(fileOf("node1")).toBe("h /srv/home - - - - +i\n");
  expect(fileOf("gate")).toBe(undefined);
});

test("every pod has a memory limit", () => {
  const helper: unknown = JSON.parse(renderConfiguration(plan, "shell")["helperPod.yaml"]);
  const others = [renderProvisioner, renderErasure].map((render) => render(plan, "image").template);
  for (const pod of [helper, ...others])
    expect(pod).toMatchObject({
      spec: { containers: [{ resources: { limits: { memory: "128Mi" } } }] },
    });
});

test("the provisioner's readiness probe allows ten seconds for its API requests", () => {
  const [container] = renderProvisioner(plan, "image").template.spec.containers;
  expect(container?.readinessProbe.timeoutSeconds).toBeGreaterThanOrEqual(10);
});

describe("the scripts", () => {
  let directory: string;
  beforeEach(() => (directory = mkdtempSync(join(tmpdir(), "croft-volumes-"))));
  afterEach(() => rmSync(directory, { recursive: true }));

  const given = (...erase: string[]) => ({ ...plan, directory, erase });
  const folder = (claim: string) => join(directory, claim, "data");
  const run = (script: "setup" | "teardown", claim: string, from = given()) => {
    // The provisioner's helper pod has the folder around the volume from the kubelet.
    mkdirSync(join(directory, claim), { recursive: true });
    execFileSync("sh", ["-s"], {
      input: renderConfiguration(from, "shell")[script],
      env: { ...process.env, VOL_DIR: folder(claim) },
    });
  };
  const claimed = (claim: string) => {
    run("setup", claim);
    writeFileSync(join(folder(claim), "page"), "text");
  };
  const has = (claim: string) => existsSync(join(folder(claim), "page"));
  const erase = (...claims: string[]) => {
    const { command, env } = renderErasure(given(...claims), "shell").template.spec.containers[0]!;
    const variables = Object.fromEntries(env.map(({ name, value }) => [name, value]));
    execFileSync(command[0]!, command.slice(1), { env: { ...process.env, ...variables } });
  };

  test("a folder is writable for everybody inside it, and keeps data and permissions for the next claim", () => {
    const mode = (path: string) => (statSync(path).mode & 0o777).toString(8);
    claimed("wiki/pages");
    expect([mode(join(directory, "wiki/pages")), mode(folder("wiki/pages"))]).toEqual([
      "700",
      "777",
    ]);
    chmodSync(folder("wiki/pages"), 0o700);
    run("teardown", "wiki/pages");
    run("setup", "wiki/pages");
    expect([has("wiki/pages"), mode(folder("wiki/pages"))]).toEqual([true, "700"]);
  });

  // Broken by: erasing what is in use, or the claims whose names begin in the same way.
  test("data are erased only if listed in `erase`, and only once their claim is gone", () => {
    for (const claim of ["wiki/pages", "wiki/pages-2", "wiki/db"]) claimed(claim);
    for (const claim of ["wiki/pages", "wiki/pages-2"]) run("teardown", claim);
    erase("wiki/db", "wiki/none", "wiki/pages");
    expect(["wiki/pages", "wiki/pages-2", "wiki/db"].map(has)).toEqual([false, true, true]);
    run("teardown", "wiki/db", given("wiki/db"));
    expect(has("wiki/db")).toBe(false);
  });
});

test("children, and what waits for them", async () => {
  const { resources } = await recordingOf(document);
  const within = resources
    .filter((r) => r.parent === "croft:volumes:Volumes volumes")
    .map((r) => `${r.type} ${r.name}`)
    .sort();
  expect(within).toEqual([
    "croft:volumes:VolumesPlace volumes",
    "kubernetes:apps/v1:Deployment volumes",
    "kubernetes:core/v1:ConfigMap volumes",
    "kubernetes:core/v1:Namespace volumes",
    "kubernetes:rbac.authorization.k8s.io/v1:ClusterRole volumes",
    "kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding volumes",
    "kubernetes:rbac.authorization.k8s.io/v1:Role volumes",
    "kubernetes:rbac.authorization.k8s.io/v1:RoleBinding volumes",
    "kubernetes:storage.k8s.io/v1:StorageClass volumes",
  ]);
  // Broken by: a release whose claims wait for a class that comes after it.
  const before = ancestors(resources).get("kubernetes:helm.sh/v3:Release releases-visits");
  expect([...before!]).toEqual(
    expect.arrayContaining([
      "kubernetes:apps/v1:Deployment volumes",
      "kubernetes:storage.k8s.io/v1:StorageClass volumes",
    ]),
  );
});

// Broken by: a StatefulSet that waits for ever for its pod on a dead host.
test("without Ceph, a node that is declared offline gets the out-of-service taint", async () => {
  const off = stackDocument("pi");
  const worker = Object.keys(off.hosts)[1]!;
  off.hosts[worker]!["state"] = "offline";
  const given = (await recordingOf(off)).resources.filter((r) => r.type === GivenUpNode.type);
  expect(given.map(({ name, inputs }) => [name, inputs["node"]])).toEqual([
    [`volumes-${worker}`, worker],
  ]);
});
