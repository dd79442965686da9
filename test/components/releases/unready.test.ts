/**
 * What is reported about the pods that a failed revision waits for. The API's answers are as
 * kubelet and scheduler write them.
 */
import { expect, test } from "vitest";
import { unreadyPods } from "#components/releases/kinds/release-objects/unready";
import { CannedApi } from "../kubernetes/canned-api";

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: page, namespace: web }
spec: { selector: { matchLabels: { app: page, part: front } } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: once }
---
apiVersion: v1
kind: Service
metadata: { name: page }
spec: { selector: { app: page } }
`;

const record = {
  name: "page",
  namespace: "site",
  version: 2,
  info: { status: "failed" },
  chart: { metadata: { name: "page", version: "1.0.0" } },
  manifest,
};

/** What is reported if these are the pods of the Deployment, and those of the Job. */
async function reported(pods: readonly object[], ofJob: readonly object[] = []) {
  const lists: Record<string, readonly object[]> = {
    "/api/v1/namespaces/web/pods?labelSelector=app%3Dpage%2Cpart%3Dfront": pods,
    "/api/v1/namespaces/site/pods?labelSelector=job-name%3Donce": ofJob,
  };
  return unreadyPods(new CannedApi(({ path }) => ({ items: lists[path] })), record);
}

const placed = { type: "PodScheduled", status: "True" };
const pod = (status: object, metadata: object = {}) => ({
  metadata: { name: "page-1", ...metadata },
  status: { conditions: [placed], ...status },
});
const container = (more: object) => ({ name: "web", ready: false, lastState: {}, ...more });
const alone = (more: object) => pod({ containerStatuses: [container(more)] });

test.each<[string, object, string]>([
  ["the scheduler has not seen it yet", pod({ conditions: [] }), "is not scheduled yet"],
  [
    "no node fits",
    pod({
      conditions: [{ ...placed, status: "False", message: "0/3 nodes are available: too little." }],
    }),
    "0/3 nodes are available: too little.",
  ],
  [
    "its image does not exist",
    alone({ state: { waiting: { reason: "ErrImagePull", message: "not found" } } }),
    "web is waiting, ErrImagePull: not found",
  ],
  [
    "its volume is missing",
    alone({ state: { waiting: { reason: "ContainerCreating" } } }),
    "web is waiting, ContainerCreating",
  ],
  // Broken by: reporting the back-off between two starts, instead of how the last one ended.
  [
    "it crashes again and again",
    alone({
      state: { waiting: { reason: "CrashLoopBackOff", message: "back-off 5m0s" } },
      lastState: { terminated: { exitCode: 3 } },
    }),
    "web exited with 3",
  ],
  ["it has ended", alone({ state: { terminated: { exitCode: 4 } } }), "web exited with 4"],
  ["its readiness probe fails", alone({ state: { running: {} } }), "web is running, but not ready"],
  [
    "an init container has not finished",
    pod({
      initContainerStatuses: [
        container({ name: "done", ready: true, state: { terminated: { exitCode: 0 } } }),
        container({ name: "first", state: { waiting: { reason: "CreateContainerConfigError" } } }),
      ],
      containerStatuses: [container({ state: { waiting: { reason: "PodInitializing" } } })],
    }),
    "first is waiting, CreateContainerConfigError",
  ],
  [
    "all its containers are ready, but the pod is not",
    alone({ ready: true, state: { running: {} } }),
    "is not ready",
  ],
])("a pod that is not ready: %s", async (_, object, text) =>
  expect(await reported([object])).toEqual([`pod page-1: ${text}`]),
);

test("ready, completed and deleted pods are not reported, and a pod of two workloads only once", async () => {
  const ready = pod({ conditions: [placed, { type: "Ready", status: "True" }] });
  const going = pod({}, { deletionTimestamp: "2026-01-02T03:04:05Z" });
  expect(await reported([ready, going], [pod({ phase: "Succeeded" })])).toEqual([]);
  expect(await reported([pod({})], [pod({})])).toEqual(["pod page-1: is not ready"]);
});

test("at most three pods are reported", async () => {
  const many = ["e", "d", "c", "b", "a"].map((name) => pod({}, { name }));
  expect(await reported(many)).toEqual(["a", "b", "c"].map((name) => `pod ${name}: is not ready`));
});
