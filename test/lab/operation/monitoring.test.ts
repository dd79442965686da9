/**
 * Everything on the lab is measured, nothing of that can be reached from outside the mesh, and a
 * host that is down alerts within two minutes, an unresponsive web app after five, a full disk and
 * a failing pod after ten. `kubectl top` answers. Not proved here: what disks and sensors say,
 * which containers do not have.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { commonAlertTests } from "../../support/alert-rules";
import { versions } from "#artifacts/versions";
import { dashboards } from "#components/addons/monitoring/dashboards";
import { forgottenSilence } from "../support/hazards";
import { eventually, LabSite } from "../support/site";
import { lineOf } from "../support/steps";

interface Notification {
  readonly alerts: readonly { readonly status: string; readonly labels: Record<string, string> }[];
}

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
/** On the workstation, as the lab's hosts see it. */
const webhook = "http://10.77.0.1:8089/";

/** The lab, whose load balancer also watches it. */
function monitored(): string {
  const document = parseDocument(before);
  document.setIn(["classes", "gate", "roles"], ["load-balancer", "monitoring"]);
  document.set("monitoring", { keep: "1d", alerts: { webhook } });
  document.setIn(["kubernetes", "metricsServer"], true);
  return document.toString();
}
/** "firing HostAway node3", "firing DiskFull gate /srv/full", in the order of their arrival. */
const notifications: string[] = [];
const receiver = createServer((request, response) => {
  let body = "";
  request.on("data", (part) => (body += String(part)));
  request.on("end", () => {
    const { alerts } = JSON.parse(body) as Notification;
    for (const { status, labels } of alerts) {
      const { alertname, instance, mountpoint, pod } = labels;
      notifications.push([status, alertname, instance, mountpoint, pod].filter(Boolean).join(" "));
    }
    response.end();
  });
});

/** True once this alert has arrived. */
const heard = (what: string) => async () => (notifications.includes(what) ? true : undefined);

/**
 * A disk of 16 MiB, full to the last block: a file of the workstation's that the load balancer
 * mounts.
 */
const disk = mkdtempSync(join(tmpdir(), "croft-full-"));
const full = "/srv/full";
async function fillDisk(): Promise<void> {
  const image = join(disk, "image");
  const make = `truncate -s 16M ${image} && mke2fs -q -m 0 -t ext4 ${image} && losetup --find --show ${image}`;
  const loop = (await site.on("workstation", make)).trim();
  const number = loop.replace("/dev/loop", "");
  await site.on(
    "gate",
    `rm -f ${loop} && mknod ${loop} b 7 ${number} && mkdir -p ${full} && mount ${loop} ${full} &&
      ! dd if=/dev/zero of=${full}/zeros bs=64k status=none 2>/dev/null && df ${full}`,
  );
}
async function removeDisk(): Promise<void> {
  await site.on(
    "gate",
    `if mountpoint -q ${full}; then loop=$(findmnt -no SOURCE ${full}); umount ${full}; rm "$loop"; rmdir ${full}; fi`,
  );
  await site.on(
    "workstation",
    `losetup -j ${join(disk, "image")} | cut -d: -f1 | xargs -r losetup -d`,
  );
}

const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);

/** Without its variables, this container exits at once. Its node is not the one that crashes. */
const failingPod = `run failing -n default --image=croft.internal/visits:${versions.visits} --overrides='{"spec":{"nodeName":"node1"}}'`;
const removePod = () => kubectl("delete pod failing -n default --ignore-not-found");

/** How many pods the web app had. */
let replicas: string;
const scalePage = (to: string) => kubectl(`scale -n visits deployment/visits --replicas=${to}`);

/** Waits for a notification, and shows all others if it does not come. */
async function expectAlert(seconds: number, what: string): Promise<void> {
  await inTime(seconds, heard(what), Boolean);
  expect(notifications).toContain(what);
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  writeFileSync(inventory, monitored());
  // Puts metrics-server into the mirror.
  await site.lab("hosts");
  await site.up();
  expect(await site.preview()).toEqual([]);
  const { hostname, port } = new URL(webhook);
  await new Promise<void>((done) => receiver.listen(Number(port), hostname, done));
  // Their alerts take up to ten minutes, in which the other tests run.
  await fillDisk();
  await kubectl(failingPod);
  replicas = await kubectl("get -n visits deployment/visits -o jsonpath={.spec.replicas}");
  await scalePage("0");
});
afterAll(async () => {
  receiver.close();
  writeFileSync(inventory, before);
  try {
    await Promise.all([removeDisk(), removePod()]);
  } finally {
    rmSync(disk, { recursive: true });
    await site.up();
  }
  expect(await kubectl("get apiservices,clusterroles -o name")).not.toMatch(
    /metrics\.k8s\.io|metrics-server|croft-monitoring/,
  );
  expect(await site.on("gate", "ss -ltnH sport = :9102"), "the reader of pods").toBe("");
});

/**
 * Asks Prometheus from a host, since the workstation is not in the mesh.
 * @returns the data of each answer
 * @throws Error with what Prometheus has against a query
 */
async function ask<T>(...paths: readonly string[]): Promise<T[]> {
  const url = await site.output("prometheus");
  const curl = "curl -s --retry 6 --retry-connrefused";
  const lines = paths.map((path) => `${curl} '${url}api/v1/${path}'; echo`).join("\n");
  const said = (await site.on("node1", lines)).trimEnd().split("\n");
  return said.map((line, n) => {
    const { status, data } = JSON.parse(line) as { status: string; data: T };
    if (status !== "success") throw new Error(`${paths[n]}: ${line}`);
    return data;
  });
}

/**
 * Polls until the result is good, or for this long: the assertion that follows says more than a
 * timeout error.
 */
async function inTime<T>(
  seconds: number,
  question: () => Promise<T>,
  good: (answer: T) => boolean,
): Promise<T> {
  const end = Date.now() + seconds * 1000;
  for (;;) {
    const answer = await question();
    if (good(answer) || Date.now() > end) return answer;
    await new Promise((resolve) => setTimeout(resolve, 2000));
  }
}

interface Answers {
  readonly result: readonly unknown[];
}

interface Targets {
  readonly activeTargets: readonly {
    readonly labels: Record<string, string>;
    readonly health: string;
    readonly lastError: string;
  }[];
}

test("Prometheus scrapes every host and daemon of the site", async () => {
  const nodes = ["node1", "node2", "node3"];
  const on = (job: string, ...hosts: readonly string[]) => hosts.map((host) => `${job} ${host} up`);
  const expected = [
    ...on("alertmanager", "gate"),
    ...on("api", ...nodes),
    ...on("balancer", "gate"),
    ...on("certificate", ...nodes, "visits"),
    ...on("etcd", ...nodes),
    ...on("host", "gate", ...nodes),
    ...on("kubelet", ...nodes),
    ...on("pods", "gate"),
    ...on("prometheus", "gate"),
  ].sort();
  const states = async () => {
    const [targets] = await ask<Targets>("targets");
    const all = targets!.activeTargets.map(({ labels, health, lastError }) =>
      [labels["job"], labels["instance"], health, lastError].join(" ").trim(),
    );
    // Of Ceph's two managers, one stands by. With Debian's packages, of which the lab's image is
    // made, that one is silent.
    const isManager = (state: string) => /^ceph node[12] /.test(state);
    return {
      managers: all.filter(isManager).join("\n"),
      others: all.filter((state) => !isManager(state)).sort(),
    };
  };
  const oneUp = /^ceph node[12] up$/m;
  const { managers, others } = await inTime(
    240,
    states,
    (now) => oneUp.test(now.managers) && now.others.join() === expected.join(),
  );
  expect(others).toEqual(expected);
  expect(managers).toMatch(oneUp);
});

/**
 * Those of these queries that have no answer. Rates need two readings, and Debian's collectors run
 * now and then.
 * @param queries by what they are about
 */
async function unanswered(queries: Readonly<Record<string, string>>): Promise<string[]> {
  let open = Object.entries(queries);
  const rest = async () => {
    const paths = open.map(([, query]) => `query?query=${encodeURIComponent(query)}`);
    const answers = await ask<Answers>(...paths);
    open = open.filter((_, n) => answers[n]!.result.length === 0);
    return open.map((pair) => pair.join(": "));
  };
  return inTime(300, rest, (left) => left.length === 0);
}

test("each layer has numbers", async () =>
  expect(
    await unanswered({
      "haproxy's servers": "haproxy_server_status",
      "health of the API servers": 'kubernetes_healthcheck{job="api"}',
      "memory of pods": "pod_memory_working_set_bytes",
      "etcd's leader": "etcd_server_has_leader",
      "certificates of the API": "probe_ssl_earliest_cert_expiry",
      "Ceph's health": "ceph_health_status",
      "pending reboots": "node_reboot_required",
    }),
  ).toEqual([]));

// The lab has no smart plugs or sensors, so these panels are only checked for errors.
test("each panel of Grafana's dashboards has data", async () => {
  const without = ["Temperature", "Now", "Cost per month, as in the last 30 days", "Hosts"];
  const queries = dashboards.flatMap(({ title: page, panels }) =>
    panels.flatMap(({ title, queries }) =>
      Object.entries(queries).map(([legend, query]) => ({
        title,
        about: `${page}, ${title}, ${legend}`,
        asked: query.replaceAll("$host", "node1").replaceAll("$price", "0.30"),
      })),
    ),
  );
  const some = (empty: boolean) => queries.filter(({ title }) => without.includes(title) === empty);
  await ask(...some(true).map(({ asked }) => `query?query=${encodeURIComponent(asked)}`));
  const filled = some(false).map(({ about, asked }) => [about, asked] as const);
  expect(await unanswered(Object.fromEntries(filled))).toEqual([]);
});

// Broken by: a daemon with its package's own options.
test("all of it listens in the mesh only", async () => {
  const ports = [2381, 8405, 9090, 9093, 9094, 9100, 9102, 9115, 9283];
  for (const host of ["gate", "node1", "node2", "node3"]) {
    const listening = (await site.on(host, "ss -ltnH | awk '{ print $4 }'")).trim().split("\n");
    const ours = listening.filter((address) => ports.some((port) => address.endsWith(`:${port}`)));
    expect(ours.length).toBeGreaterThan(0);
    expect(ours.filter((address) => !/^(10\.66\.0|127\.0\.0)\.\d+:/.test(address))).toEqual([]);
  }
});

test("`kubectl top` shows all nodes, and pods", async () => {
  const top = () =>
    site.on(
      "workstation",
      "exec 2>&1; kubectl top nodes; kubectl top pods -n kube-system || kubectl logs -n kube-system deployment/metrics-server --tail=20 || true",
    );
  const rows = ["node1", "node2", "node3", "etcd-node1"].map(
    (name) => new RegExp(`^${name} +\\d+m .*\\d+Mi`, "m"),
  );
  const said = await inTime(180, top, (now) => rows.every((row) => row.test(now)));
  for (const row of rows) expect(said).toMatch(row);
});

test("the reader of pods cannot stay stopped", async () => {
  await site.on("gate", "systemctl stop croft-pods || true");
  const state = async () =>
    (await site.on("gate", "systemctl is-active croft-pods || true")).trim();
  expect(await inTime(30, state, (now) => now === "active")).toBe("active");
});

// Before the tests that read previews, which would show the missing pods.
test("a web app that does not respond is reported", async () => {
  try {
    await expectAlert(480, "firing PageDown visits");
  } finally {
    await scalePage(replicas);
    await kubectl("rollout status -n visits deployment/visits --timeout=170s");
  }
});

test("Ceph's metrics show in the preview while they are off, and come back", async () => {
  await site.on("node1", "cephadm shell -- ceph mgr module disable prometheus 2>/dev/null");
  // The managers start again with that. Until one has, the cluster shows that it has none.
  const row = "update croft:storage:CephMetrics storage: served";
  const rows = async () => (await site.preview()).map(lineOf);
  expect(await inTime(300, rows, (now) => now.join() === row)).toEqual([row]);
  await site.up();
  expect(await site.preview()).toEqual([]);
});

test("the alerts say what their tests expect", async () => {
  const files = commonAlertTests(await site.on("gate", "cat /etc/prometheus/croft/alerts.yml"));
  const write = Object.entries(files).map(
    ([name, text]) => `echo ${Buffer.from(text).toString("base64")} | base64 -d >${name}`,
  );
  const run = `cd "$(mktemp -d)" && ${write.join(" && ")} && promtool test rules tests.yml 2>&1`;
  expect(await site.on("gate", run)).toContain("SUCCESS");
});

test("a host that is down is reported within two minutes, and so is its return", async () => {
  await site.lab("fault", "crash", "node3");
  try {
    await eventually("the alert", 120, heard("firing HostAway node3"));
  } finally {
    await site.lab("fault", "start", "node3");
  }
  await eventually("the end of the alert", 600, heard("resolved HostAway node3"));
  expect(
    notifications.filter(
      (notification) => notification.includes("HostAway") && !notification.endsWith(" node3"),
    ),
  ).toEqual([]);
  await site.quiet(600);
}, 1_800_000);

test("a pod that keeps failing is reported, and no other", async () => {
  await expectAlert(780, "firing PodFailing failing");
  await removePod();
  expect(
    notifications.filter(
      (notification) => notification.includes("PodFailing") && !notification.endsWith(" failing"),
    ),
  ).toEqual([]);
});

test("a full disk is reported, with its mount point", async () => {
  await eventually("the alert", 900, heard(`firing DiskFull gate ${full}`));
  await removeDisk();
  await eventually("the end of the alert", 600, heard(`resolved DiskFull gate ${full}`));
});

test("the alerts for the web app and the pod are reported as resolved", async () => {
  await expectAlert(240, "resolved PageDown visits");
  await expectAlert(240, "resolved PodFailing failing");
});
test("a forgotten silence of all alerts is found", () => forgottenSilence(site));
