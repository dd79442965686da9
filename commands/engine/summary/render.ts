import type { DiagnosticEvent } from "@pulumi/pulumi/automation";
import { type Description, effectLabels, effectWarnings } from "#provider/description";
import { UNKNOWN } from "#provider/grpc/sentinels";
import { nameIn } from "#provider/urn";
import { printable } from "../../table";
import { type DescribedStep, describeStep } from "./describe";
import { entriesOf, type Entry } from "./entries";
import { isChange, type Preview, type Step } from "./events";

const width = 150;

/** Joins texts into as few lines as fit. */
function filled(texts: readonly string[], separator: string): string[] {
  const lines: string[] = [];
  for (const text of texts) {
    const fits = lines.length > 0 && lines.at(-1)!.length + text.length < width;
    lines.push(fits ? `${lines.pop()}${separator}${text}` : text);
  }
  return lines;
}

/** "write a, b" for "write a" and "write b". */
function byVerb(descriptions: readonly Description[]): string[] {
  const objects = new Map<string, Set<string>>();
  for (const { verb, object } of descriptions)
    objects.set(verb, (objects.get(verb) ?? new Set<string>()).add(object));
  return [...objects].flatMap(([verb, all]) =>
    filled([...all], ", ").map((some) => `${verb} ${some}`),
  );
}

/** @param showsMinor whether minor descriptions are shown if there is no other */
function bodyOf({ descriptions, drift }: Entry, showsMinor: boolean): string[] {
  const hasMajor = descriptions.some(({ isMinor }) => !isMinor);
  const shown = descriptions.filter(
    ({ isMinor }) => !isMinor || (!hasMajor && (showsMinor || drift.length > 0)),
  );
  const harmless = shown.filter(({ effect }) => effect === undefined);
  const clauses = [
    ...harmless.flatMap(({ details = [] }) => details),
    ...byVerb(harmless.filter(({ details }) => details === undefined)),
  ];
  const effects = shown.flatMap(({ effect, verb, object }) =>
    effect === undefined ? [] : `${effectLabels[effect]}: ${verb} ${object}`,
  );
  return [
    ...filled(clauses, "; "),
    ...new Set(effects),
    ...drift.map((line) => (line.startsWith(" ") ? line : `drift: ${line}`)),
  ];
}

function renderEntries(entries: readonly Entry[]): string[] {
  const blocks = new Map<string, { entry: Entry; names: string[]; body: string[] }>();
  for (const entry of entries) {
    const body = bodyOf(entry, entry.kind !== "layer" || blocks.size === 0);
    if (body.length === 0) continue;
    // Hosts with the same changes share their lines.
    const key = JSON.stringify([entry.kind, entry.kind === "host" ? body : entry.name]);
    if (!blocks.has(key)) blocks.set(key, { entry, names: [], body });
    blocks.get(key)!.names.push(entry.name);
  }
  return [...blocks.values()].flatMap(
    ({ entry: { kind, sign }, names, body: [first, ...rest] }) => {
      const noun = kind === "layer" ? "" : `${kind}${names.length > 1 ? "s" : ""} `;
      return [`${sign} ${noun}${names.join(", ")}: ${first}`, ...rest.map((line) => `    ${line}`)];
    },
  );
}

/** A warning, an error, or what the program has printed. */
export function renderMessage({ urn = "", severity, message }: DiagnosticEvent): string {
  // The engine wraps the error of a step that is partly done.
  const text = message.replace(/^1 error occurred:\s+\* /, "").trim();
  if (severity === "warning") return `warning: ${text}`;
  if (severity === "error") return `error: ${urn.includes("$") ? `${nameIn(urn)}: ` : ""}${text}`;
  return text;
}

/** Without the warnings of effects that the entries have. */
function renderMessages({ diagnostics }: Preview, described: readonly DescribedStep[]): string[] {
  const marked = effectWarnings(described.flatMap(({ descriptions }) => descriptions));
  const others = diagnostics.filter(({ message }) => !marked.includes(message.trim()));
  return [...new Set(others.map(renderMessage))].flatMap((text) => text.split("\n"));
}

function renderCounts(steps: readonly Step[]): string {
  const count = (wanted: string) => steps.filter(({ op }) => op === wanted).length;
  const changes = [...new Set(steps.map(({ op }) => op))].filter((op) => op !== "same").sort();
  const counts = [
    ...changes.map((op) => `${count(op)} to ${op}`),
    `${count("same")} unchanged`,
  ].join(", ");
  return changes.length === 0
    ? `No changes. Resources: ${counts}.`
    : `Resources: ${counts}. --full shows every field.`;
}

/** What a run would change, by release and host. */
export async function renderSummary(preview: Preview, succeeded: boolean): Promise<string[]> {
  const described = await describeChanges(preview);
  return [
    ...renderEntries(entriesOf(described)),
    ...described.flatMap(({ error }) => (error === undefined ? [] : `error: ${error}`)),
    ...renderMessages(preview, described),
    succeeded
      ? renderCounts(preview.steps)
      : "The preview has failed, and may be incomplete. Nothing was changed.",
  ].map((line) => printable(line.replaceAll(UNKNOWN, "[unknown]")));
}

async function describeChanges({ steps, exposure }: Preview): Promise<DescribedStep[]> {
  const changes = [...steps.filter(isChange), ...(exposure ? [exposure] : [])];
  if (changes.length === 0) return [];
  // It loads all kinds, which an empty preview can do without.
  const { loadDescribers } = await import("#components/site/describers");
  const describers = await loadDescribers();
  return changes.map((step) => describeStep(step, describers));
}
