/**
 * A workstation with an older checkout and state, and a node that is short of memory. The test
 * creates a site of one node, and removes it. Not proved here: cgroup v2.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { inventoryOf, kubernetes } from "../support/own-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "memory";
const folder = ".croft/memory-test";
const chart = `${folder}/notes`;
const long = { timeout: 900_000 };
const patiently = { timeout: 120_000, interval: 3000 };
const idle = {
  image: applicationRecipes.busybox.image,
  command: ["sh", "-c", "trap exit TERM; sleep 86400 & wait"],
};
const claim = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "notes" },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
};

function checkOut(version: string, more: object = {}): void {
  mkdirSync(`${chart}/templates`, { recursive: true });
  writeFileSync(`${chart}/Chart.yaml`, stringify({ apiVersion: "v2", name: "notes", version }));
  writeFileSync(`${chart}/templates/claim.yaml`, stringify(claim));
  const releases = {
    hog: { ...idle, tmpfs: { "/fill": "352Mi" } },
    notes: { namespace: "notes", chart },
    ...more,
  };
  const web = { domain: "home.internal", certificates: "own" };
  LabSite.declare(
    stack,
    inventoryOf(
      stack,
      { solo: ["control-plane", "worker"] },
      { kubernetes, volumes: {}, web, releases },
    ),
  );
}

let site: LabSite;
let totalMiB: number;
beforeAll(async () => {
  checkOut("2.0.21");
  site = await LabSite.raise(stack);
  totalMiB = await nodeMiB("capacity");
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(folder, { recursive: true });
});

const kubectl = (args: string) =>
  site.on("solo", `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);
const state = (verb: string, name: string) =>
  site.on("workstation", `pulumi stack ${verb} --file ${folder}/${name}.json`);

async function nodeMiB(field: string): Promise<number> {
  const quantity = await kubectl(`get node solo -o jsonpath={.status.${field}.memory}`);
  return Math.floor(parseInt(quantity) * { Ki: 1 / 1024, Mi: 1, Gi: 1024 }[quantity.slice(-2)]!);
}

async function preview() {
  const { steps, remarks } = await site.previewWithRemarks();
  return { steps, said: remarks.map(({ text }) => text).join("\n") };
}

async function reserve(reservedMiB: number, evictionMiB: number): Promise<void> {
  const settings = JSON.stringify({
    apiVersion: "kubelet.config.k8s.io/v1beta1",
    kind: "KubeletConfiguration",
    systemReserved: { memory: `${reservedMiB}Mi` },
    evictionHard: { "memory.available": `${evictionMiB}Mi` },
  });
  await site.on(
    "solo",
    `echo '${settings}' >/etc/croft/kubelet.conf.d/90-test.conf && systemctl restart kubelet`,
  );
  await expect
    .poll(() => nodeMiB("allocatable"), patiently)
    .toBe(totalMiB - reservedMiB - evictionMiB);
}

test("the node reserves memory", async () =>
  expect(totalMiB - (await nodeMiB("allocatable"))).toBe(384 + 100));

// The hosts share the workstation's kernel, so a file in the host's own mount namespace stands for
// the low limit.
test("the kubelet's start raises a low inotify limit, and keeps the lab's higher one", async () => {
  const limit = "/proc/sys/fs/inotify/max_user_instances";
  const restart = `set -e; echo 128 >/run/low-limit; mount --bind /run/low-limit ${limit}
    systemctl restart kubelet; umount ${limit}; cat /run/low-limit`;
  expect(await site.on("solo", restart)).toBe("8192\n");
  expect(
    Number(await site.on("solo", "cat /proc/sys/fs/inotify/max_user_watches")),
  ).toBeGreaterThanOrEqual(1_048_576);
});

test("an older checkout and state get both warnings, and the newest ones none", long, async () => {
  await state("export", "old");
  checkOut("3.0.0", { shop: idle });
  await site.up();
  await state("export", "new");

  checkOut("2.0.21");
  await state("import", "old");
  const { said } = await preview();
  expect(said).toMatch(/this state is older than the site.*only the newer state knows: shop\./);
  expect(said).toContain(
    "releases.notes: this is a downgrade on existing data (chart 3.0.0 -> 2.0.21)",
  );

  checkOut("3.0.0", { shop: idle });
  await state("import", "new");
  expect(await preview()).toEqual({
    steps: [],
    said: expect.not.stringMatching(/is older|downgrade/),
  });
});

test("the preview warns before a full node gets its reservation", long, async () => {
  await reserve(0, 100);
  // The other pods request about 400 MiB. This one uses nothing of its request.
  const resources = { requests: { memory: `${totalMiB - 700}Mi` } };
  const image = await kubectl(
    "-n hog get deployment hog -o 'jsonpath={.spec.template.spec.containers[0].image}'",
  );
  const spec = { containers: [{ ...idle, name: "large", image, resources }] };
  await kubectl(`run large --image ${image} --overrides '${JSON.stringify({ spec })}'`);
  await kubectl("wait pod/large --for condition=Ready --timeout 90s");
  await site.on(
    "solo",
    "echo '# older' >>/etc/systemd/system/kubelet.service && systemctl daemon-reload",
  );
  expect((await preview()).said).toMatch(
    new RegExp(`solo: its pods request \\d+ MiB of memory, but only ${totalMiB - 484} MiB`),
  );
  await kubectl("delete pod large");
});

test("the kubelet evicts an application that fills the node, and Traefik stays", long, async () => {
  const traefik = () =>
    kubectl(
      "-n croft-web get pods -l app.kubernetes.io/name=croft-web --no-headers -o 'custom-columns=:.metadata.uid,:.spec.priorityClassName,:.status.phase,:.status.containerStatuses[0].restartCount'",
    );
  const before = await traefik();
  expect(before).toMatch(/system-node-critical +Running/);

  const { node } = JSON.parse(
    await kubectl("get --raw /api/v1/nodes/solo/proxy/stats/summary"),
  ) as {
    node: { systemContainers: { name: string; memory: { workingSetBytes: number } }[] };
  };
  const usedMiB = Math.ceil(
    node.systemContainers.find(({ name }) => name === "pods")!.memory.workingSetBytes / 2 ** 20,
  );
  // Evictions begin after another 160 MiB. The kernel's limit is beyond what the tmpfs holds, so
  // the kubelet acts first.
  await reserve(totalMiB - (usedMiB + 160 + 500), 500);
  // The eviction may end the command.
  await kubectl(
    "-n hog exec deployment/hog -- dd if=/dev/zero of=/fill/zeros bs=1M count=340 || true",
  );

  const reasons = () =>
    kubectl("-n hog get pods -o 'jsonpath={.items[*].status.reason} {.items[*].status.message}'");
  await expect.poll(reasons, patiently).toMatch(/Evicted.*low on resource: memory/);
  expect(await traefik()).toBe(before);
  expect((await statusOf(site)).problems.join("\n")).toMatch(/evict/i);
});
