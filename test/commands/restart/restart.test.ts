/**
 * The command with canned answers. test/components/data/lifecycle/python/test_restart.py has the
 * other end.
 */
import { expect, test } from "vitest";
import { restart } from "#commands/restart/command";
import type { Session } from "#provider/kind";
import {
  probeAnswer,
  stepAnswer,
  stepOf,
} from "../../components/data/lifecycle/support/step-answers";
import { nodes, smallSite } from "../../support/site";

async function restarting(answers: Record<string, unknown>, unkept = "") {
  const steps: string[] = [];
  const lines: string[] = [];
  const session: Session = {
    signal: new AbortController().signal,
    progress() {},
    probe: async (_access, script) => ({
      ...probeAnswer(script),
      ...(script.vars?.["request"] && { stdout: unkept }),
    }),
    async run(_access, script, options) {
      const step = stepOf(script, options)!;
      steps.push(step);
      return {
        ...stepAnswer(step),
        ...(step in answers && { stdout: JSON.stringify(answers[step]) }),
      };
    },
  };
  const context = {
    site: smallSite({ hosts: nodes("solo") }),
    session,
    say: (line: string) => void lines.push(line),
  };
  const result = await restart({ stack: "home", release: "page" }, context).catch(
    ({ message }: Error) => message,
  );
  return { result, steps, last: lines.at(-1) };
}

test("a restart has the Lease until the release is ready", async () =>
  expect(await restarting({ restart: true })).toEqual({
    result: true,
    steps: ["acquire", "stopped_for", "restart", "free"],
    last: "page has restarted, and is ready.",
  }));

test("it fails if nothing runs", async () =>
  expect((await restarting({ restart: false })).result).toBe(
    "page has no running workload to restart; `npx croft up` starts what the inventory declares",
  ));

test("it does not start a release on half-written data", async () =>
  expect(await restarting({ stopped_for: ["command"] })).toEqual({
    result:
      "an interrupted restore, move or import has left page stopped, and its data may be half written; run that command again",
    steps: ["acquire", "stopped_for", "free"],
  }));

test("it replaces no pod that has data outside its volumes", async () => {
  const finding = {
    namespace: "web",
    pod: "page-1",
    uid: "1a2b3c4d",
    container: "app",
    problem: "app has files",
  };
  expect(await restarting({ restart: true }, JSON.stringify(finding))).toMatchObject({
    result: expect.stringMatching(
      /^Nothing was stopped, since the pod web\/page-1 would be replaced/,
    ),
    steps: ["acquire", "stopped_for", "free"],
  });
});
