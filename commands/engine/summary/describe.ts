/** Has each resource describe its step. */
import { diffLines } from "diff";
import type { Change, Describer, Describers, Description, Operation } from "#provider/description";
import { keysOfPath, sameValue, topLevel } from "#provider/grpc/detailed-diff";
import { isUnknown, SIGNATURE_KEY } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/kind";
import type { Step } from "./events";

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

const isHidden = (value: unknown) =>
  isUnknown(value) || (typeof value === "object" && value !== null && SIGNATURE_KEY in value);

/** It ends at a value that is secret or unknown. */
const valueIn = (properties: unknown, keys: readonly string[]): unknown =>
  keys.reduce(
    (value, key) => (isHidden(value) ? value : (value as Properties | undefined)?.[key]),
    properties,
  );

function shown(value: unknown): string {
  if (value === undefined || value === null) return "none";
  if (isHidden(value)) return isUnknown(value) ? "[unknown]" : "[secret]";
  if (typeof value === "string" && value !== "") return value;
  return JSON.stringify(value, (_, inner: unknown) => (isHidden(inner) ? shown(inner) : inner));
}

/**
 * The live and the declared value. Croft's kinds have the live one in their inputs, and other
 * plugins in their outputs.
 */
function sidesOf({ live, outputs, inputs }: Step, path: string): [unknown, unknown] {
  const keys = keysOfPath(path);
  const declared = valueIn(inputs, keys);
  const read = valueIn(live, keys);
  return [sameValue(read, declared) ? (valueIn(outputs, keys) ?? read) : read, declared];
}

const isInternal = ({ internal = [] }: Describer<Properties>, path: string) =>
  internal.includes(topLevel(path));

/** The differences that are drift: a line for each value, and the differing lines of a text. */
function renderDrift(step: Step, describer: Describer<Properties>): string[] {
  return step.drifted.flatMap((path) => {
    const label = describer.driftLabel
      ? describer.driftLabel(step.inputs, keysOfPath(path))
      : `${step.type.split(":").at(-1)} ${path}`;
    if (label === undefined || isInternal(describer, path)) return [];
    return renderDifference(label, ...sidesOf(step, path));
  });
}

function renderDifference(label: string, live: unknown, declared: unknown): string[] {
  if (live === undefined) return [`${label}: missing`];
  // The plugin has compared something else than the events have.
  if (!isHidden(live) && shown(live) === shown(declared)) return [`${label}: differs`];
  const text = declared ?? "";
  const isText = typeof live === "string" && typeof text === "string" && !isHidden(text);
  if (isText && `${live}${text}`.includes("\n"))
    return [`${label}:`, ...differingLines(live, text)];
  // What a read adds is often a sentence, such as "0, released as 2".
  if (declared === undefined) return [`${label}: ${shown(live)}`];
  return [`${label}: ${shown(live)} -> ${shown(declared)}`];
}

const differingLines = (live: string, declared: string) =>
  diffLines(live, declared)
    .filter(({ added, removed }) => added || removed)
    .flatMap(({ added, value }) =>
      value
        .replace(/\n$/, "")
        .split("\n")
        .map((line) => `  ${added ? "+" : "-"} ${line}`),
    );

const maxFields = 4;
const maxCharacters = 40;

/**
 * " (version v1.36.2 -> v1.36.8, configuration)" for what an edit changes; empty if that is
 * nothing.
 */
function describeEdits(step: Step, describer: Describer<Properties>): string {
  const edits = step.paths
    .filter((path) => !step.drifted.includes(path) && !isInternal(describer, path))
    .map((path) => {
      const sides = sidesOf(step, path);
      const isShort = sides.every((side) => !isHidden(side) && shown(side).length <= maxCharacters);
      return `${keysOfPath(path).join(".")}${isShort ? ` ${sides.map(shown).join(" -> ")}` : ""}`;
    });
  const more = edits.length > maxFields ? ` and ${edits.length - maxFields} more` : "";
  return edits.length === 0 ? "" : ` (${edits.slice(0, maxFields).join(", ")}${more})`;
}
