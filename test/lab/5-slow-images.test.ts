/** A release whose image takes longer than Helm waits, and one whose image does not exist. Each takes over five minutes. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { versions } from "../../artifacts/versions";
import { helmSecondsOf } from "../../components/releases/slow-images";
import { eventually, LabSite } from "./support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const chart = ".lab/slow-chart";
/** Some 50 MB, which no node of a site without `web` uses. */
const image = `docker.io/library/traefik:v${versions.traefik}`;
const crictl = "crictl -r unix:///run/containerd/containerd.sock";
const free = "nft delete table inet slow-line 2>/dev/null || true";

const pod = `apiVersion: v1
kind: Pod
metadata: { name: "slow-{{ .Values.image | sha256sum | trunc 6 }}" }
spec:
  nodeName: node3
  containers: [{ name: main, image: "{{ .Values.image }}", args: [--global.checknewversion=false] }]
`;

function declare(values: object): void {
  const document = parseDocument(before);
  document.setIn(["releases", "slow"], { namespace: "slow", chart, values });
  writeFileSync(inventory, document.toString());
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  mkdirSync(`${chart}/templates`, { recursive: true });
  writeFileSync(`${chart}/Chart.yaml`, "apiVersion: v2\nname: slow\nversion: 1.0.0\n");
  writeFileSync(`${chart}/templates/pod.yaml`, pod);
});
afterAll(async () => {
  await site.on("node3", free);
  writeFileSync(inventory, before);
  await site.up();
  await site.run("kubectl", ["delete", "namespace", "slow"]);
  rmSync(chart, { recursive: true });
});

test("the run waits for an image that comes over a slow line", async () => {
  await site.on(
    "node3",
    `${crictl} images | awk '/traefik/ { print $3 }' | xargs -r ${crictl} rmi
    nft 'add table inet slow-line; add chain inet slow-line in { type filter hook input priority 0; };
      add rule inet slow-line in ip saddr 10.77.0.1 tcp sport 8481 limit rate over 60 kbytes/second drop'`,
  );
  declare({ image });
  const up = site.tryUp();
  await eventually("the end of Helm's own time", helmSecondsOf({}) + 300, async () => {
    await pause(10_000);
    return (await site.on("workstation", "helm list -n slow --failed -q")) || undefined;
  });
  await pause(15_000);
  await site.on("node3", free);
  const { code, output } = await up;
  expect(code, output).toBe(0);
  expect(await site.on("workstation", "kubectl -n slow get pods")).toMatch(/1\/1 +Running/);
  expect(await site.preview()).toEqual([]);
});

test("an image that does not exist gets no second attempt", async () => {
  declare({ image: "croft.internal/visits:none" });
  const { code, remarks } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(remarks.filter(({ text }) => /pulling the images|retrying/.test(text))).toEqual([]);
  const history = await site.on("workstation", "helm history slow -n slow -o json");
  const states = (JSON.parse(history) as { status: string }[]).map(({ status }) => status);
  expect(states.slice(-2)).toEqual(["deployed", "failed"]);
});
