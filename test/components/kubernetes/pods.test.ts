/** Which pods a preview warns of, and with which message. The lists are as kubectl prints them. */
import { expect, test } from "vitest";
import { rivalClasses, unreadyPods } from "#components/kubernetes/live/pods/pods";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const joined = {
  "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.11\n",
  "own/member": "digest",
};
const ago = (seconds: number) =>
  new Date(Date.now() - seconds * 1000).toISOString().replace(/\.\d+/, "");

/**
 * A pod: [name, phase, ready, seconds since then, what its container waits for, when it was
 * deleted].
 */
type Row = [string, string, string, number, string?, string?];

const crashed = {
  state: { waiting: { reason: "CrashLoopBackOff" } },
  lastState: { terminated: { exitCode: 1 } },
};
const creating = { state: { waiting: { reason: "ContainerCreating" } }, lastState: {} };

function line([name, phase, ready, since, waits, deleted = ""]: Row, container: typeof creating) {
  const state = { waiting: { ...container.state.waiting, message: waits } };
  const status = {
    phase,
    conditions: [
      { type: "PodScheduled", status: "True" },
      ...(ready === "" ? [] : [{ type: "Ready", status: ready, lastTransitionTime: ago(since) }]),
    ],
    containerStatuses: [{ name: "main", ready: false, ...container, state }],
  };
  const node = name === "web/stranded" ? "node3" : "node2";
  return [
    "Pod",
    ...name.split("/"),
    ago(9999),
    deleted,
    node,
    "",
    "",
    "",
    JSON.stringify(status),
  ].join("|");
}

async function reported(
  rows: readonly Row[],
  container = creating,
  files: Readonly<Record<string, string>> = {},
) {
  const kubectl = `shift 2
case "$*" in
  "get nodes,pods"*) cat $host/list ;;
  *" logs "*) cat $host/log ;;
  *" get events "*) cat $host/events ;;
esac`;
  const list = ["Node||node3|||||||{}", ...rows.map((row) => line(row, container))].join("\n");
  const host = new StandInHost({ kubectl }, { ...joined, list, ...files });
  return unreadyPods(host, [access("a")]);
}

test("pods that run, have finished, are being deleted, have lost their node, or had less than a minute are not reported", async () => {
  expect(
    await reported([
      ["web/runs", "Running", "True", 600],
      ["web/done", "Succeeded", "False", 600],
      ["web/evicted", "Failed", "False", 600],
      ["web/leaving", "Running", "False", 600, "", ago(5)],
      ["web/stranded", "Running", "False", 600],
      ["web/young", "Pending", "False", 30],
      ["web/restarting", "Running", "False", 30, "back-off 20s restarting failed container=web"],
    ]),
  ).toEqual([]);
});

// Broken by: waiting a minute after each restart, in which a pod that exits at once is ready for a
// moment.
test("a pod in a crash loop is reported with its last log lines", async () => {
  const log = "[INFO] CoreDNS-1.14\n[FATAL] plugin/loop: Loop (127.0.0.1:1 -> :53) detected\n";
  const row: Row = ["kube-system/dns", "Running", "False", 9, "back-off 40s restarting failed"];
  expect(await reported([row], crashed, { log })).toEqual([
    "pod kube-system/dns on node2 does not run: main exited with 1: [FATAL] plugin/loop: Loop (127.0.0.1:1 -> :53) detected: " +
      "/etc/resolv.conf of node2 names no DNS server but the node itself",
  ]);
});

test("a pod whose log is gone is reported with its latest event", async () => {
  const log = "unable to retrieve container logs for containerd://a\n";
  const row: Row = ["kube-system/dns", "Running", "False", 70];
  expect(await reported([row], crashed, { log, events: `${ago(9)} no such file\n` })).toEqual([
    "pod kube-system/dns on node2 does not run: main exited with 1: no such file",
  ]);
});

// Broken by: quoting the log of any pod, which may hold secrets.
test("a release's pod is reported with its latest event", async () => {
  const events = `${ago(90)} no address left\n${ago(99)} older\n${ago(9)} Back-off restarting failed container\n`;
  const files = { events, log: "password=x" };
  expect(await reported([["web/page", "Pending", "False", 70]], creating, files)).toEqual([
    "pod web/page on node2 does not run: main is waiting, ContainerCreating: no address left",
  ]);
});

test("of many pods, some are described and the others counted", async () => {
  const rows = ["e", "d", "c", "b", "a"].map((x): Row => [`web/${x}`, "Pending", "", 0]);
  expect(await reported(rows)).toEqual([
    ...["a", "b", "c"].map(
      (x) => `pod web/${x} on node2 does not run: main is waiting, ContainerCreating`,
    ),
    "2 other pods are not ready either",
  ]);
});

test("a silent API reports none", async () => {
  const silent = new StandInHost({ kubectl: "exit 1" }, joined);
  expect(await unreadyPods(silent, [access("a")])).toEqual([]);
});

test("a second default class is named with the claims that wait for it", async () => {
  const rivals = (isDefault: string) => {
    const list = `StorageClass|/longhorn|||||driver.longhorn.io|${isDefault}
StorageClass|/shared|||||croft.internal/volumes|true
PersistentVolumeClaim|web/old||||Bound|longhorn|
PersistentVolumeClaim|web/new||||Pending|longhorn|`;
    return rivalClasses(new StandInHost({ kubectl: "cat $host/list" }, { ...joined, list }), [
      access("a"),
    ]);
  };
  expect(await rivals("false")).toEqual([]);
  expect(await rivals("true")).toEqual([
    expect.stringMatching(
      /longhorn is the default beside shared, and gives no volume to the claim web\/new; "npx croft kubectl -- annotate/,
    ),
  ]);
});
