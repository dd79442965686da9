/** When the wait for a release ends. */
import { expect, test } from "vitest";
import type { Pod } from "#components/kubernetes/live/pods/pod";
import { findingsOf } from "#components/releases/diagnosis/findings";
import { Readiness } from "#components/releases/readiness/readiness";
import { exited, podOf, probed, ready, running, timeAt, waiting } from "./pod-states";

type Moment = readonly [
  second: number,
  pods: readonly Pod[],
  more?: { isOtherStarting?: true; isStopping?: true; neighbours?: readonly Pod[] },
];

function outcomes(...moments: Moment[]): string[] {
  const readiness = new Readiness();
  return moments.map(([second, pods, more = {}]) => {
    const { isOtherStarting = false, isStopping = false, neighbours = [] } = more;
    const findings = pods.flatMap((pod) => findingsOf(pod, []));
    const rollout = { pods, missing: [], failures: [], blocking: [], neighbours, isStopping };
    return readiness.assess(rollout, findings, isOtherStarting, timeAt(second)).outcome;
  });
}

const app = (status: object) => podOf("app", status);
const data = { volumeMounts: [{ mountPath: "/var/lib/mysql" }] };
const db = (status: object, readySecond = 0) =>
  podOf("db", status, { ...probed, ...data }, readySecond);

test("a container has failed at its third exit", () =>
  expect(outcomes([2, [app(exited(1, 1))]], [13, [app(exited(2, 12))]])).toEqual([
    "waiting",
    "failed",
  ]));

test("exits count only if that run began after the database was ready", () =>
  expect(
    outcomes(
      [13, [app(exited(2, 12)), db(running())]],
      [20, [app(exited(2, 12)), db(ready(), 19)]],
      [35, [app(exited(3, 34)), db(ready(), 19)]],
    ),
  ).toEqual(["waiting", "waiting", "failed"]));

test("a later run knows that from the pods alone", () =>
  expect(outcomes([20, [app(exited(2, 12)), db(ready(), 19)]])).toEqual(["waiting"]));

test("a database without a probe counts as starting for a minute", () => {
  const pods = (restarts: number, second: number) => [
    app(exited(restarts, second)),
    podOf("db", ready(), data),
  ];
  expect(outcomes([35, pods(3, 34)], [61, pods(3, 34)], [76, pods(4, 75)])).toEqual([
    "waiting",
    "waiting",
    "failed",
  ]);
});

test("another release that is starting excuses exits too", () =>
  expect(
    outcomes([13, [app(exited(2, 12))], { isOtherStarting: true }], [14, [app(exited(2, 12))]]),
  ).toEqual(["waiting", "waiting"]));

test("a database that an operator makes excuses exits until it is ready", () => {
  const setUp = podOf("initdb", ready(), {});
  const job = { ...setUp, spec: { ...setUp.spec, restartPolicy: "Never" } };
  expect(
    outcomes(
      [13, [app(exited(2, 12))], { neighbours: [job] }],
      [35, [app(exited(3, 34))], { neighbours: [db(running())] }],
      [50, [app(exited(3, 34))], { neighbours: [db(ready(), 49)] }],
      [76, [app(exited(4, 75))], { neighbours: [db(ready(), 49)] }],
    ),
  ).toEqual(["waiting", "waiting", "waiting", "failed"]);
});

test("an application that waits for its database does not excuse that", () =>
  expect(outcomes([13, [app(running()), db(exited(2, 12))]])).toEqual(["failed"]));

test("two containers that crash do not excuse each other", () =>
  expect(outcomes([13, [app(exited(2, 12)), podOf("other", exited(2, 12))]])).toEqual(["failed"]));

test("a container that runs is never a failure", () =>
  expect(outcomes([0, [app(running())]], [3000, [app(running())]])).toEqual([
    "waiting",
    "waiting",
  ]));

test("an error of the kubelet has to last, and an old pod has to be gone", () => {
  const pods = [app(waiting("CreateContainerConfigError"))];
  expect(outcomes([0, pods, { isStopping: true }], [30, pods], [39, pods], [40, pods])).toEqual([
    ...["waiting", "waiting", "waiting"],
    "failed",
  ]);
});

test("a container without a probe has to stay up, also if its node's clock is ahead", () => {
  const pods = (started: number) => [podOf("app", ready(started), {})];
  expect(outcomes([1, pods(0)], [5, pods(0)])).toEqual(["waiting", "ready"]);
  expect(outcomes([1, pods(900)], [6, pods(900)])).toEqual(["waiting", "ready"]);
  expect(outcomes([1, [app(ready())]])).toEqual(["ready"]);
});
