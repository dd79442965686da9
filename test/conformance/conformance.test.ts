/** The runner of the conformance tests, without a cluster. */
import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import { runInBatches } from "./batches";
import { renderReport, resultsOf, type SpecReport } from "./results";

const spec = (name: string, State: string, Message?: string): SpecReport => ({
  LeafNodeType: "It",
  ContainerHierarchyTexts: ["[sig-node]", "Pods"],
  LeafNodeText: name,
  State,
  RunTime: 2.4e9,
  ...(Message !== undefined && { Failure: { Message } }),
});

// Broken by: counting what did not fail as passed, or an interruption as a failure, which the next
// run would not repeat.
test("only a test that has ended by itself has a result, and one that skips itself has not passed", () => {
  const results = resultsOf([
    spec("run", "passed"),
    spec("stop", "failed", "no pod\n  is ready"),
    spec("spread", "skipped", "Requires at least 3 nodes"),
    spec("restart", "interrupted", "Interrupted by User"),
    spec("resize", "skipped"),
    { ...spec("", "passed"), LeafNodeType: "SynchronizedBeforeSuite" },
  ]);
  const tests = ["run", "stop", "spread", "restart", "resize"].map(
    (name) => `[sig-node] Pods ${name}`,
  );
  expect(Object.keys(results)).toEqual(tests.slice(0, 3));
  expect(renderReport(tests, results).split("\n")).toEqual([
    "[sig-node] Pods stop",
    "  failed: no pod is ready",
    "[sig-node] Pods spread",
    "  skipped: Requires at least 3 nodes",
    "1 passed, 2 failed, 2 not run",
  ]);
});

const names = Array.from({ length: 100 }, (_, n) => `test ${n}${n % 5 ? "" : " [Serial]"}`);

test("each test runs once, and a serial one has the cluster for itself", async () => {
  const running = new Set<readonly string[]>();
  const ended: string[] = [];
  const beside = new Set<string>();
  await runInBatches(names, async (batch) => {
    running.add(batch);
    if (running.size > 1) for (const name of [...running].flat()) beside.add(name);
    await setTimeout(1);
    running.delete(batch);
    ended.push(...batch);
  });
  expect(ended.sort()).toEqual([...names].sort());
  expect(beside).toEqual(new Set(names.filter((name) => !name.includes("[Serial]"))));
});

// Broken by: Promise.all, after which the site would be removed under the other batches, and their
// tests recorded as failed.
test("after an error, the running batches end and no further one begins", async () => {
  let [begun, ended] = [0, 0];
  const run = runInBatches(names, async () => {
    if (++begun === 2) throw new Error("the cluster is not ready");
    await setTimeout(1);
    ended++;
  });
  await expect(run).rejects.toThrow("the cluster is not ready");
  expect([begun, ended]).toEqual([4, 3]);
});
