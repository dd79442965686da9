import { diffLines } from "diff";
import { keysOfPath } from "../../../provider/grpc/detailed-diff";
import { isUnknown, SIGNATURE_KEY } from "../../../provider/grpc/sentinels";
import type { Properties } from "../../../provider/kind";
import type { Step } from "./events";

const isHidden = (value: unknown) =>
  isUnknown(value) || (typeof value === "object" && value !== null && SIGNATURE_KEY in value);

/** It ends at a value that is secret or unknown. */
export const valueIn = (properties: unknown, keys: readonly string[]): unknown =>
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

const sidesOf = ({ live, inputs }: Step, path: string) =>
  [live, inputs].map((side) => valueIn(side, keysOfPath(path)));

/** The differences that are drift: a line for each value, and the differing lines of a text. */
export function renderDrift(step: Step): string[] {
  return step.drifted.flatMap((path) => {
    const [live, declared] = sidesOf(step, path);
    const [first, ...rest] = keysOfPath(path);
    // These entries are sentences, and none is ever declared.
    if (first === "differences" && rest.length > 0) return `${rest.join(" ")}: ${shown(live)}`;
    const isFile = step.type === "croft:host:Files";
    const { path: file, unit, kind } = step.inputs;
    const subject = step.type.startsWith("croft:host:") ? (file ?? unit) : kind;
    const label = (isFile ? rest : [subject ?? step.type.split(":").at(-1), path])
      .map(shown)
      .join(" ");
    if (isFile && live === undefined) return `${label}: missing`;
    const [from, to] = [live ?? "", declared ?? ""];
    if (
      typeof from !== "string" ||
      typeof to !== "string" ||
      !`${from}${to}`.includes("\n") ||
      isHidden(to)
    )
      return `${label}: ${shown(live)} -> ${shown(declared)}`;
    const lines = diffLines(from, to)
      .filter(({ added, removed }) => added || removed)
      .flatMap(({ added, value }) =>
        value
          .replace(/\n$/, "")
          .split("\n")
          .map((line) => `  ${added ? "+" : "-"} ${line}`),
      );
    return [`${label}:`, ...lines];
  });
}

const maxFields = 4;
const maxCharacters = 40;

/** " (version v1.36.2 -> v1.36.8, configuration)" for what an edit changes; empty if that is nothing. */
export function describeEdits(step: Step): string {
  const edits = step.paths
    .filter((path) => !step.drifted.includes(path))
    .map((path) => {
      const sides = sidesOf(step, path);
      const isShort = sides.every((one) => !isHidden(one) && shown(one).length <= maxCharacters);
      return `${keysOfPath(path).join(".")}${isShort ? ` ${sides.map(shown).join(" -> ")}` : ""}`;
    });
  const more = edits.length > maxFields ? ` and ${edits.length - maxFields} more` : "";
  return edits.length === 0 ? "" : ` (${edits.slice(0, maxFields).join(", ")}${more})`;
}
