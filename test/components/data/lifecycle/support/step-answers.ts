import type { StepRequest } from "#components/data/lifecycle/steps";
import type { Answer, RunOptions, Script } from "#provider/kind";
import { answerOverSsh } from "#test/components/kubernetes/canned-api";

/** The step of the Python package that a script runs, if it does. */
export const stepOf = ({ text }: Script, options?: RunOptions) =>
  text.endsWith(" step\n") ? (JSON.parse(String(options!.stdin)) as StepRequest).step : undefined;

/** What a ready control plane answers about a healthy release that nothing else works on. */
export function stepAnswer(
  step?: StepRequest["step"],
  volumes: Record<string, string | null> = {},
): Answer {
  const results: Record<string, unknown> = {
    volumes,
    stopped_for: [],
    await_ready: [],
    stop: true,
  };
  const stdout = step ? JSON.stringify(results[step] ?? null) : "";
  return { code: 0, stdout, stderr: "", facts: { member: "yes", ready: "yes" } };
}

/** The same for a probe. The API has no object. */
export const probeAnswer = (script: Script): Answer =>
  answerOverSsh(() => undefined, script) ?? stepAnswer();
