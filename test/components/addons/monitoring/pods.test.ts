/**
 * Which pods count as failing. That the exporter gets them from the API is shown in
 * test/lab/operation/monitoring.test.ts.
 */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { needs } from "#test/support/prerequisites";

needs("python");

/** @param minutes the pod's age */
function metrics(minutes: number, status: object, more = {}): string {
  const creationTimestamp = new Date(Date.now() - minutes * 60_000)
    .toISOString()
    .replace(/\.\d+/, "");
  const metadata = { namespace: "home", name: "wiki", creationTimestamp, ...more };
  const input = JSON.stringify({ metadata, status: { phase: "Running", ...status } });
  const code = "import json, sys, pods; sys.stdout.write(pods.lines(json.load(sys.stdin)))";
  return execFileSync("python3", ["-Bc", code], {
    cwd: "components/addons/monitoring",
    input,
    encoding: "utf8",
  });
}

const well = { ready: true, restartCount: 0, state: { running: {} } };
const waiting = (reason: string, restartCount = 0) => ({
  ready: false,
  restartCount,
  state: { waiting: { reason } },
});
const crashing = waiting("CrashLoopBackOff", 3);
const done = { ...well, ready: false, state: { terminated: { exitCode: 0 } } };
const of = (...containerStatuses: object[]) => ({ containerStatuses });

test.each([
  ["has recovered", 99, of({ ...well, restartCount: 7 }), 0, 7],
  ["has one container that crashes", 1, of(well, crashing), 1, 3],
  ["has one that is done", 99, of(well, done), 0, 0],
  ["crashes before it begins", 1, { initContainerStatuses: [crashing] }, 1, 3],
  ["gets no image", 1, of(waiting("ImagePullBackOff")), 1, 0],
  ["is still pulling", 29, of(waiting("ContainerCreating")), 0, 0],
  ["never starts", 31, of(waiting("ContainerCreating")), 1, 0],
  ["never gets ready", 31, of({ ...well, ready: false }), 1, 0],
  ["fits on no node", 31, { phase: "Pending" }, 1, 0],
])("a pod that %s", (_, minutes, status, failing, restarts) => {
  const labels = '{namespace="home",pod="wiki"}';
  expect(metrics(minutes, status)).toBe(
    `croft_pod_failing${labels} ${failing}\ncroft_pod_restarts_total${labels} ${restarts}\n`,
  );
});

test("pods that have terminated or are being deleted do not count", () => {
  expect(metrics(99, { phase: "Failed" })).toBe("");
  expect(metrics(99, of(crashing), { deletionTimestamp: "2026-01-01T00:00:00Z" })).toBe("");
});

// Broken by: a line for each event. Prometheus takes one sample of a series from a scrape.
test("an evicted pod has one line, however many events it has", () => {
  const event = {
    metadata: { namespace: "home" },
    involvedObject: { name: "db-0" },
    source: { host: "node2" },
  };
  const code =
    "import json, sys, pods; sys.stdout.write(pods.eviction_lines(json.load(sys.stdin)))";
  const options = { cwd: "components/addons/monitoring", input: JSON.stringify([event, event]) };
  expect(String(execFileSync("python3", ["-Bc", code], options))).toBe(
    'croft_pod_evicted{node="node2",namespace="home",pod="db-0"} 1\n',
  );
});
