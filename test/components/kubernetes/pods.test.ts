/** Which pods a preview warns of, and in which words. The lists are as kubectl prints them. */
import { expect, test } from "vitest";
import { rivalClasses, unreadyPods } from "../../../components/kubernetes/live/pods/pods";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const joined = {
  "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.11\n",
  "own/member": "digest",
};
const ago = (seconds: number) =>
  new Date(Date.now() - seconds * 1000).toISOString().replace(/\.\d+/, "");

/** One line of the list: [name, phase, ready, seconds since then, what its container waits for, deleted]. */
type Row = [string, string, string, number, string?, string?];
const line = ([name, phase, ready, since, waits = "", deleted = ""]: Row) =>
  ["Pod", name, ago(9999), "", deleted, phase, ready, ready && ago(since), waits].join("|");

const pod = (container: object) =>
  JSON.stringify({
    metadata: { name: "x" },
    spec: { nodeName: "node2" },
    status: {
      conditions: [{ type: "PodScheduled", status: "True" }],
      containerStatuses: [{ name: "main", ready: false, lastState: {}, ...container }],
    },
  });
const crashed = pod({
  state: { waiting: { reason: "CrashLoopBackOff" } },
  lastState: { terminated: { exitCode: 1 } },
});
const creating = pod({ state: { waiting: { reason: "ContainerCreating" } } });

async function told(rows: readonly Row[], files: Readonly<Record<string, string>> = {}) {
  const kubectl = `shift 2
case "$*" in
  "get pods,serviceaccounts"*) cat $host/list ;;
  *" get pod "*) cat $host/pod ;;
  *" logs "*) cat $host/log ;;
  *" get events "*) cat $host/events ;;
esac`;
  const list = rows.map((row) => `${line(row)}\n`).join("");
  const host = new StandInHost({ kubectl }, { ...joined, list, ...files });
  return unreadyPods(host, [access("a")]);
}

test("pods that run, end, leave, have lost their node, or had less than a minute are not reported", async () => {
  expect(
    await told([
      ["web/runs", "Running", "True", 600],
      ["web/done", "Succeeded", "False", 600],
      ["web/evicted", "Failed", "False", 600],
      ["web/leaving", "Running", "False", 600, "", ago(5)],
      ["web/young", "Pending", "False", 30],
      ["web/restarting", "Running", "False", 30, "back-off 20s restarting failed container=web"],
    ]),
  ).toEqual([]);
});

// Broken by: waiting a minute after each restart, in which a pod that ends at once is ready for a moment.
test("a pod that ends again and again is reported with its last words", async () => {
  const log = "[INFO] CoreDNS-1.14\n[FATAL] plugin/loop: Loop (127.0.0.1:1 -> :53) detected\n";
  const row: Row = ["kube-system/dns", "Running", "False", 9, "back-off 40s restarting failed"];
  expect(await told([row], { pod: crashed, log })).toEqual([
    "pod kube-system/dns on node2 does not run: main exited with 1: [FATAL] plugin/loop: Loop (127.0.0.1:1 -> :53) detected: " +
      "/etc/resolv.conf of node2 names no DNS server but the node itself",
  ]);
});

test("a pod whose log is gone is reported with its latest event", async () => {
  const log = "unable to retrieve container logs for containerd://a\n";
  const row: Row = ["kube-system/dns", "Running", "False", 70];
  expect(await told([row], { pod: crashed, log, events: `${ago(9)} no such file\n` })).toEqual([
    "pod kube-system/dns on node2 does not run: main exited with 1: no such file",
  ]);
});

// Broken by: quoting the log of any pod, which may hold secrets.
test("a release's pod is reported with its latest event", async () => {
  const events = `${ago(90)} no address left\n${ago(99)} older\n${ago(9)} Back-off restarting failed container\n`;
  const files = { pod: creating, events, log: "password=x" };
  expect(await told([["web/page", "Pending", "False", 70]], files)).toEqual([
    "pod web/page on node2 does not run: main is waiting, ContainerCreating: no address left",
  ]);
});

test("of many pods, some are described and the others counted", async () => {
  const rows = ["e", "d", "c", "b", "a"].map((x): Row => [`web/${x}`, "Pending", "", 0]);
  expect(await told(rows, { pod: creating })).toEqual([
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
    const list = `StorageClass|/longhorn||||||||driver.longhorn.io|${isDefault}
StorageClass|/shared||||||||croft.internal/volumes|true
PersistentVolumeClaim|web/old||||Bound||||longhorn|
PersistentVolumeClaim|web/new||||Pending||||longhorn|`;
    return rivalClasses(new StandInHost({ kubectl: "cat $host/list" }, { ...joined, list }), [
      access("a"),
    ]);
  };
  expect(await rivals("false")).toEqual([]);
  expect(await rivals("true")).toEqual([
    expect.stringMatching(
      /longhorn is the default beside shared, and gives no volume to the claim web\/new; "kubectl annotate/,
    ),
  ]);
});
