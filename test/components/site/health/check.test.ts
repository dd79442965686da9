/**
 * What `patch` and `power on` learn from the answers that `status` gets too. Real hosts answer in
 * test/lab/operation/patch.
 */
import { expect, test } from "vitest";
import { healthProblems } from "#components/site/health/check";
import { cephGaps } from "#components/storage/health";
import {
  answer,
  type Answers,
  ceph,
  fullSite,
  lab,
  node,
  objects,
  page,
  pod,
  services,
  surveyOf,
  WEB_APP,
} from "#test/commands/status/answers";
import { facts } from "../../storage/golden-cluster";

const found = (...args: Parameters<typeof surveyOf>) =>
  healthProblems(surveyOf(...args)).map(({ severity, text }) => `${severity}: ${text}`);

const withPods = (...pods: string[]) => ({ cluster: objects(node("node3"), ...pods) });

test("a healthy site has no problem", () => expect(found()).toEqual([]));

test.each<[string, string, Answers]>([
  [
    "blocking: gate: haproxy.service does not run",
    "gate",
    { services: services({ inactive: "haproxy.service" }) },
  ],
  ["blocking: gate: is about to reboot", "gate", { services: services({ rebooting: "yes" }) }],
  ["blocking: gate: the health check has timed out", "gate", { services: undefined }],
  [
    "blocking: node1: the pod network is not up",
    "node1",
    { services: services({ pod_network: "" }) },
  ],
  ["blocking: cluster: etcd is not healthy on node2", "node2", { etcd: answer({}, { code: 7 }) }],
  // Broken by: taking what is unknown for healthy.
  [
    "blocking: cluster: unknown (timed out): etcd is not healthy on node2",
    "node2",
    { etcd: undefined },
  ],
  [
    "blocking: storage: unknown (timed out): Ceph does not answer",
    "all",
    { ceph: answer({}, { code: 124 }) },
  ],
  [
    "blocking: node3: the node is not ready",
    "all",
    { cluster: objects(node("node3", []), pod("a", 1)) },
  ],
  ["blocking: storage: /srv/home does not answer on node2", "node2", { "/srv/home": answer({}) }],
  ["blocking: storage: Ceph: 1 osds down", "all", { ceph: ceph("OSD_DOWN", true) }],
  [
    "blocking: storage: an answer cannot be read: Unexpected end of JSON input",
    "all",
    { ceph: answer({}) },
  ],
  [
    "degraded: gate: cups.service does not run",
    "gate",
    { services: services({ failed: "cups.service" }) },
  ],
  // Broken by: probing only the release on port 80, which a site with `web` cannot have.
  [`degraded: ${WEB_APP} does not answer`, "gate", { "web apps": page(80, { code: "503" }) }],
  [
    "starting: pod web/db-0 is not ready",
    "all",
    withPods(pod("db-0", 0, "Running", "StatefulSet")),
  ],
  [
    "starting: pod web/app-* is not ready",
    "all",
    withPods(pod("app-x", 1, "Running", "ReplicaSet")),
  ],
])("%s", (problem, host, answers) => expect(found({ [host]: answers })).toEqual([problem]));

test.each<[string, Answers]>([
  ["a Job's pod", withPods(pod("dump", 1, "Pending", "Job"))],
  ["a cordoned node", { cluster: objects(node("node3", ["Ready"], "true")) }],
  ["a warning of Ceph's that costs no copy", { ceph: ceph("MON_DISK_LOW") }],
])("%s does not stop maintenance", (_, all) => expect(found({ all })).toEqual([]));

test("every unready pod counts, not only those that `status` lists", () =>
  expect(found({ all: withPods(...[..."abcde"].map((name) => pod(name, 1))) })).toHaveLength(5));

test("without its load balancer, a site's web apps do not pass for healthy", () =>
  expect(found({}, fullSite, ["gate"])).toEqual([
    "blocking: gate: cannot be reached",
    "degraded: pages: no host has reported its state",
  ]));

test.each([
  [{}, []],
  [{ quorum: ["node1", "node2", "node30"] }, ["mon.node3 is missing"]],
  [{ metadataServers: ["home.node1.abcdef"] }, ["mds.home.node2 is missing"]],
  [{ health: { status: "HEALTH_WARN", checks: { OSD_DOWN: "1 osds down" } } }, ["1 osds down"]],
  [{ unclean: 1 }, ["some data lack copies, or are being moved"]],
])("Ceph is healthy with all its daemons and copies: %#", (change, gaps) =>
  expect(cephGaps(lab, { ...facts, ...change })).toEqual(gaps),
);
