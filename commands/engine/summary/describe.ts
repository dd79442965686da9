/** Has each resource describe its step. */
import type { Change, Describer, Describers, Description, Operation } from "#provider/description";
import type { Properties } from "#provider/kind";
import type { Step } from "./events";
import { describeEdits, renderDrift } from "./fields";

export interface DescribedStep {
  readonly step: Step;
  readonly descriptions: readonly Description[];
  /** The lines about its drift. */
  readonly drift: readonly string[];
  /** Why it has no description of its own. @default absent: it has one */
  readonly error?: string;
}

export function describeStep(step: Step, describers: Describers): DescribedStep {
  const describer = describers(step.urn);
  try {
    const descriptions = descriptionsOf(step, describer);
    return { step, descriptions, drift: renderDrift(step, describer) };
  } catch (error) {
    const paths = step.paths.length > 0 ? ` (${step.paths.join(", ")})` : "";
    const raw = { verb: step.op, object: `${step.urn}${paths}` };
    const reason = `Croft cannot describe the step of ${step.name}: ${String(error)}. --full shows it.`;
    return { step, descriptions: [raw], drift: [], error: reason };
  }
}

function descriptionsOf(step: Step, describer: Describer<Properties>): Description[] {
  const describe = (op: Operation) => [describer.describe(changeOf(step, op))].flat();
  switch (step.op) {
    case "replace":
      return [...describe("delete"), ...describe("create")];
    case "delete":
      return step.isRetained
        ? describe("delete")
            .slice(0, 1)
            .map(({ subject, object }) => ({ subject, verb: "stop managing", object }))
        : describe("delete");
    case "create":
      return describe("create").map((description) =>
        step.isMissing ? withSuffix(description, " (missing)") : description,
      );
    case "same":
    case "update":
      return describe("update").map((description, index) =>
        index === 0 && !description.isComplete
          ? withSuffix(description, describeEdits(step, describer))
          : description,
      );
    default:
      return [{ verb: step.op, object: `${step.type} ${step.name}` }];
  }
}

function changeOf(step: Step, op: Operation): Change<Properties> {
  const { name, live, paths, drifted, details } = step;
  const inputs = op === "delete" ? (live ?? step.inputs) : step.inputs;
  return { op, isReplacement: step.op === "replace", name, inputs, live, paths, drifted, details };
}

const withSuffix = (description: Description, suffix: string): Description => ({
  ...description,
  object: description.object + suffix,
});
