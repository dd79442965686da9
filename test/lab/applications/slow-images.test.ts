/**
 * A chart with a hook whose image takes longer than Helm waits, and one whose image does not exist,
 * on a site of one node. The first takes over five minutes.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { versions } from "#artifacts/versions";
import { helmSecondsOf } from "#components/releases/install/slow-images";
import { addressIn, inventoryOf, kubernetes, raiseOwnSite } from "../support/own-site";
import { eventually, LabSite } from "../support/site";

const stack = "slow";
const roles = { one: ["control-plane", "worker"] };
const chart = ".lab/slow-chart";
/** Some 50 MB, which no node of a site without `web` uses. */
const image = `docker.io/library/traefik:v${versions.traefik}`;
const missingImage = "croft.internal/visits:none";
const free = "nft delete table inet slow-line";

const pod = `apiVersion: v1
kind: Pod
metadata: { name: "slow-{{ .Values.image | sha256sum | trunc 6 }}" }
spec:
  containers: [{ name: main, image: "{{ .Values.image }}", args: [--global.checknewversion=false] }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: after, annotations: { helm.sh/hook: "post-install,post-upgrade" } }
`;

function declare(values: object, others: object = {}): void {
  const releases = { slow: { namespace: "slow", chart, values }, ...others };
  LabSite.declare(stack, inventoryOf(stack, roles, { kubernetes, releases }));
}

let site: LabSite;
beforeAll(async () => {
  site = await raiseOwnSite(stack, roles, { kubernetes });
  mkdirSync(`${chart}/templates`, { recursive: true });
  writeFileSync(`${chart}/Chart.yaml`, "apiVersion: v2\nname: slow\nversion: 1.0.0\n");
  writeFileSync(`${chart}/templates/pod.yaml`, pod);
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(chart, { recursive: true });
});

async function revisionStates(release: string): Promise<string[]> {
  const history = await site.on("workstation", `helm history ${release} -n ${release} -o json`);
  return (JSON.parse(history) as { status: string }[]).map(({ status }) => status);
}

test("the run waits for an image that comes over a slow line", async () => {
  await site.on(
    "one",
    `nft 'add table inet slow-line; add chain inet slow-line in { type filter hook input priority 0; };
      add rule inet slow-line in ip saddr ${addressIn(stack, 1)} tcp sport 8481 limit rate over 60 kbytes/second drop'`,
  );
  declare({ image });
  const up = site.tryUp();
  await eventually("the end of Helm's own time", helmSecondsOf({}) + 300, async () => {
    await pause(10_000);
    return (await site.on("workstation", "helm list -n slow --failed -q")) || undefined;
  });
  await pause(15_000);
  await site.on("one", free);
  const { code, output } = await up;
  expect(code, output).toBe(0);
  expect(await site.on("workstation", "kubectl -n slow get pods")).toMatch(/1\/1 +Running/);
  expect(await site.preview()).toEqual([]);
});

test("an upgrade to an image that does not exist fails before Helm runs", async () => {
  const before = await revisionStates("slow");
  declare({ image: missingImage });
  const { code, output } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(output).toContain(missingImage);
  expect(await revisionStates("slow")).toEqual(before);
  expect(await site.on("workstation", "kubectl -n slow get pods")).toMatch(/1\/1 +Running/);
});

test("a new release whose image does not exist gets no second attempt", async () => {
  const missing = { namespace: "missing", chart, values: { image: missingImage }, timeout: "1m" };
  declare({ image }, { missing });
  const { code, remarks } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(remarks.filter(({ text }) => /pulling the images|retrying/.test(text))).toEqual([]);
  expect(await revisionStates("missing")).toEqual(["failed"]);
});
