/**
 * Applications that hang, and what was forgotten after debugging one. The test creates a site of
 * one node, and removes it. A process hangs here because it gets SIGSTOP, which leaves its port
 * open.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { leaseLabel } from "#components/data/lifecycle/lease";
import { chartYaml, deployment, writeFolder } from "../../support/charts";
import { labImage } from "../support/images";
import { kubernetes, raiseOwnSite } from "../support/own-site";
import { eventually, LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "hung";
const chart = ".croft/hung-chart";
const idle = (start: string) => ["sh", "-c", `trap exit TERM; ${start}; sleep infinity & wait`];
const server = {
  image: labImage("visits"),
  environment: { VISITS_DIRECTORY: "/", NODE_NAME: "solo" },
  ports: [8080],
  healthcheck: { path: "/readyz" },
  stopTimeout: "2s",
};
const releases = {
  app: {
    programs: { watched: { ...server, liveness: "30s", memoryRequest: "48Mi" }, plain: server },
  },
  // Without a startup probe, it would be killed within 60 seconds.
  slow: {
    image: labImage("flannel"),
    entrypoint: idle("sleep 70; touch /tmp/up"),
    healthcheck: ["test", "-e", "/tmp/up"],
    liveness: "30s",
  },
  sets: { chart, namespace: "sets" },
};

function workload(kind: string) {
  const image = labImage("flannel");
  const containers = [{ name: "app", image, command: idle(":") }];
  return { ...deployment(kind.toLowerCase(), image, {}, { containers }), kind };
}

let site: LabSite;
beforeAll(async () => {
  writeFolder(chart, {
    ...chartYaml("sets"),
    "templates/stateful-set.yaml": workload("StatefulSet"),
    "templates/daemon-set.yaml": workload("DaemonSet"),
  });
  site = await raiseOwnSite(
    stack,
    { solo: ["control-plane", "worker"] },
    { kubernetes: { ...kubernetes, parallelReleases: 3 }, releases },
  );
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(chart, { recursive: true, force: true });
});

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);
const ofPod = (name: string, ...fields: string[]) =>
  kubectl(
    `get pods -A -l app.kubernetes.io/name=${name} -o jsonpath='${fields.map((field) => `{.items[*].${field}}`).join(" ")}'`,
  );
const container = "status.containerStatuses[0]";

/** Whether it is ready, and its number of restarts: "true 0". */
const stateOf = (name: string) => ofPod(name, `${container}.ready`, `${container}.restartCount`);
const reaches = (name: string, state: string) =>
  eventually(
    `${name} is "${state}"`,
    180,
    async () => (await stateOf(name)) === state || undefined,
  );

/** From the node, since the first process of a container cannot be stopped from inside. */
async function hang(name: string): Promise<void> {
  const id = (await ofPod(name, `${container}.containerID`)).split("/").at(-1);
  const crictl = "crictl --runtime-endpoint unix:///run/containerd/containerd.sock";
  await site.on(
    "solo",
    `pid=$(${crictl} inspect -o go-template --template '{{.info.pid}}' ${id}) && [ "$pid" -gt 1 ] && kill -s STOP "$pid"`,
  );
}

async function restart(release: string): Promise<string> {
  const { code, stdout, stderr } = await site.run("node", [
    "dist/program/croft.js",
    "restart",
    release,
    "--stack",
    stack,
  ]);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

test("a start that takes longer than `liveness` is not killed", async () =>
  expect(await stateOf("slow")).toBe("true 0"));

test("a pod has its memory request", async () =>
  expect(await ofPod("watched", "spec.containers[0].resources.requests.memory")).toBe("48Mi"));

test("a container that hangs is restarted only if it has `liveness`", async () => {
  await kubectl("-n slow exec deployment/slow -- rm /tmp/up");
  await hang("plain");
  await hang("watched");
  await reaches("plain", "false 0");
  // It may be ready twice: a new container inherits `started` from the old one until its first
  // startup probe.
  await reaches("watched", "true 1");
});

test("`croft restart` waits for the release's Lease, and cures the other", async () => {
  const now = new Date().toISOString();
  const lease = {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: {
      name: "croft.release.app",
      labels: { [leaseLabel]: "app" },
      annotations: { "croft.internal/operation": "backup" },
    },
    spec: {
      holderIdentity: "app/nightly",
      renewTime: now.replace("Z", "000Z"),
      leaseDurationSeconds: 40,
    },
  };
  await kubectl(`-n kube-system create -f - <<<'${JSON.stringify(lease)}'`);
  expect(await restart("app")).toContain("Waiting for another operation on app: backup.");
  expect([await stateOf("plain"), await stateOf("watched")]).toEqual(["true 0", "true 0"]);
  const created = await ofPod("plain", "metadata.creationTimestamp");
  expect(Date.parse(created) - Date.parse(now)).toBeGreaterThan(39_000);
});

test("it replaces the pods of a chart, and the preview is empty afterwards", async () => {
  const ofPods = async (field: string) =>
    (await kubectl(`-n sets get pods -o jsonpath='{.items[*].${field}}'`)).split(" ");
  const before = await ofPods("metadata.uid");
  await restart("sets");
  expect(new Set([...before, ...(await ofPods("metadata.uid"))]).size).toBe(4);
  expect(await ofPods(`${container}.ready`)).toEqual(["true", "true"]);
  expect(await site.preview()).toEqual([]);
});

test("the start after a liveness failure may be slow too", async () => {
  await expect.poll(() => stateOf("slow"), { timeout: 180_000, interval: 3000 }).toBe("true 1");
});

test("`status` names a container without a pod, and `up` reverts an added command but no annotation", async () => {
  await kubectl("-n app scale deployment/plain --replicas=0");
  const template = {
    metadata: { annotations: { note: "mine" } },
    spec: { containers: [{ name: "plain", command: ["sleep", "infinity"] }] },
  };
  await kubectl(`-n app patch deployment/plain -p '${JSON.stringify({ spec: { template } })}'`);
  await eventually(
    "the end of the pod",
    60,
    async () => (await ofPod("plain", "metadata.name")) === "" || undefined,
  );
  const { problems } = await statusOf(site);
  expect(problems.filter((problem) => /has no pod/.test(problem))).toEqual([
    expect.stringContaining("plain"),
  ]);

  expect((await site.preview()).flatMap(({ fields }) => fields)).toEqual([
    expect.stringContaining("Deployment app/plain spec.replicas"),
    expect.stringContaining("Deployment app/plain spec.template.spec.containers[plain].command"),
  ]);
  await site.up();
  await reaches("plain", "true 0");
  expect(await ofPod("plain", "metadata.annotations.note", "spec.containers[0].command")).toBe(
    "mine ",
  );
  expect(await site.preview()).toEqual([]);
});
