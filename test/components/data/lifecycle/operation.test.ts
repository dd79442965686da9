/**
 * The workstation's end of a Lease, with canned answers. operations.test.ts has the real other end.
 */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { withLease } from "#components/data/recovery/with-lease";
import { heldLeases } from "#components/data/lifecycle/operation";
import { leaseLostCode } from "#components/data/lifecycle/steps";
import type { Session } from "#provider/kind";
import { RemoteError } from "#provider/ssh/errors";
import { access } from "#test/provider/support/world";
import { nodes, smallSite } from "#test/support/site";
import { stepAnswer, stepOf } from "./support/step-answers";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const site = smallSite({ hosts: nodes("solo") });
const lost = new RemoteError("solo", leaseLostCode, "this operation has lost the Lease");

/** @param renewal what every renewal fails with */
function restoring(renewal: Error, facts = stepAnswer().facts) {
  const steps: string[] = [];
  const lines: string[] = [];
  const session: Session = {
    signal: new AbortController().signal,
    progress() {},
    probe: async () => ({ ...stepAnswer(), facts }),
    async run(_access, script, options) {
      const step = stepOf(script, options);
      steps.push(step ?? script.text);
      if (step === "renew") throw renewal;
      return stepAnswer(step);
    },
  };
  const context = { site, session, say: (line: string) => void lines.push(line) };
  const run = (work: (fenced: Session) => Promise<unknown>) =>
    withLease({ name: "restore", stack: "home" }, site.releases[0]!, context, (leased, fenced) =>
      leased.whileStopped([], async () => {
        await leased.beginChange();
        await work(fenced.session);
      }),
    );
  return { steps, lines, run };
}

test("a laptop that wakes up changes nothing before it has renewed its Lease", async () => {
  const { steps, run } = restoring(lost);
  const sleepAndChange = (session: Session) => {
    vi.setSystemTime(Date.now() + 3_600_000);
    return session.run(access, { text: "exchange" });
  };
  await expect(run(sleepAndChange)).rejects.toBe(lost);
  expect([steps, heldLeases()]).toEqual([["acquire", "stopped_for", "stop", "renew", "free"], []]);
});

test.each([
  [lost, true, []],
  [new Error("no answer"), false, ["The Lease of page was not renewed: no answer"]],
])(
  "a renewal that fails with %s cancels the running step: %s",
  async (error, cancels, reported) => {
    const { lines, run } = restoring(error);
    await run(async ({ signal }) => {
      await vi.advanceTimersByTimeAsync(15_000);
      expect([signal.aborted, lines.slice(1)]).toEqual([cancels, reported]);
    });
  },
);

test("before the first `pulumi up`, there is no Lease and nothing to stop", async () => {
  const { steps, run } = restoring(lost, {});
  await run((session) => session.run(access, { text: "copy" }));
  expect(steps).toEqual(["copy"]);
});
