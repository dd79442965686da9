/**
 * Which sites get metrics-server. That `kubectl top` answers is shown in
 * test/lab/operation/monitoring.test.ts.
 */
import { expect, test } from "vitest";
import { catalogue } from "#artifacts/catalogue";
import type { Site } from "#inventory/site";
import { isUsedBy } from "#artifacts/stated";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf } from "#test/support/datacentre";
import { record } from "#test/support/record";
import { smallSite } from "#test/support/site";
import { siteOf, stackDocument } from "#test/support/stacks";

const plain = smallSite();
const measured = smallSite({ kubernetes: { ...plain.kubernetes!, metricsServer: true } });
const all = everyArtifact();
const earlier = { ...all, lock: all.lock.filter(({ name }) => name !== "metrics-server") };
const run = (site: Site, artifacts = all) =>
  record(() => datacentreOf("small", { site, artifacts }).outputs);

test("`metricsServer` adds an Addon, with the image by its digest and the APIService last", async () => {
  const { inputs } = (await run(measured)).lookUp("croft:kubernetes:Addon", "usage-metrics-server");
  expect(JSON.stringify(inputs["objects"])).toMatch(/metrics-server:v0\.8\.1@sha256:[0-9a-f]{64}/);
  expect((inputs["order"] as string[]).at(-1)).toBe("APIService v1beta1.metrics.k8s.io");
});

test("a site without it has no such resource, and needs no hash", async () => {
  const { resources } = await run(plain, earlier);
  expect(resources.filter(({ name }) => name.startsWith("usage"))).toEqual([]);
});

test("on a site with it, the fault explains how to get the hash", async () => {
  await expect(run(measured, earlier)).rejects.toThrow(
    /metrics-server\/0\.8\.1\/\w+: has no hash in the lock file; add it with/,
  );
});

test("the lab builds only what a cluster runs", () => {
  const storage = siteOf(stackDocument("lab")).storage!;
  const spared = (kubernetes: Site["kubernetes"]) =>
    catalogue()
      .filter(
        (row) =>
          row.architecture === "amd64" && !isUsedBy({ kubernetes: kubernetes!, storage }, row),
      )
      .map(({ name }) => name);
  expect(spared(measured.kubernetes)).toEqual([
    "lego",
    "victoria-logs",
    "vlutils",
    "buildkit",
    "metallb-controller",
    "metallb-speaker",
    "vlagent",
  ]);
  expect(spared({ ...plain.kubernetes!, serviceAddresses: ["192.0.2.240"] })).toEqual([
    "lego",
    "victoria-logs",
    "vlutils",
    "buildkit",
    "metrics-server",
    "vlagent",
  ]);
});
