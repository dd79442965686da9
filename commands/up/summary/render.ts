import { isAdoption } from "../../../provider/preview-check";
import { printable } from "../../table";
import { type Action, actionsOf, type Kinds } from "./actions";
import { nameIn, type Preview, type Step } from "./events";
import { renderDrift, valueIn } from "./fields";

const machineType = "croft:host:Machine";
const releaseType = "croft:releases:ReleaseObjects";

/** What is shown of a release, a host, or a layer that has neither. */
interface Section {
  sign: string;
  /** What its resources say about their next declaration. */
  readonly announced: string[];
  readonly actions: Action[];
  readonly drift: string[];
}

/** "backups" for a resource of that component; undefined for one of the user's own. */
const layerOf = (urn: string) => /Datacentre\$(?:croft|pulumi:providers):([\w-]+)/.exec(urn)?.[1];

/** Gives each step a title: "release wiki", "host nas" or a layer. Resources are named LAYER-NAME after the inventory. */
function titlesOf(steps: readonly Step[]): (step: Step) => string {
  const releases = steps
    .filter(({ type }) => type === releaseType)
    .map(({ inputs }) => inputs["release"]);
  const hosts = steps.filter(({ type }) => type === machineType).map(({ name }) => name);
  return ({ urn, name, inputs }) => {
    const [, prefix = "", own = ""] = /^(\w+)-([^.]+)/.exec(name) ?? [];
    const [host, layer] = [valueIn(inputs, ["access", "host"]), layerOf(urn)];
    if (typeof host === "string") return `host ${host}`;
    if (layer === undefined) return "other resources";
    if (/^(releases|policies|ports|web|monitoring)$/.test(prefix) && releases.includes(own))
      return `release ${own}`;
    return hosts.includes(own) ? `host ${own}` : layer;
  };
}

function sectionsOf({ steps, diagnostics }: Preview, kinds: Kinds): Map<string, Section> {
  const titleOf = titlesOf(steps);
  const sections = new Map<string, Section>();
  const section = (title: string) =>
    sections.get(title) ??
    sections.set(title, { sign: "~", announced: [], actions: [], drift: [] }).get(title)!;
  const changing = steps
    .filter(({ op, isCustom }) => op !== "same" && isCustom)
    .sort((one, other) => rankOf(one) - rankOf(other) || (one.urn < other.urn ? -1 : 1));
  for (const step of changing) {
    const { op, type, urn, isMissing } = step;
    const title = titleOf(step);
    const own = section(title);
    if (rankOf(step) === 0 && !isMissing) own.sign = { create: "+", delete: "-" }[op] ?? "~";
    // A host that comes or goes has dozens of files, packages and units.
    const isSetUp =
      own.sign !== "~" &&
      /^(croft:host|tls):/.test(type) &&
      title.startsWith("host ") &&
      rankOf(step) > 0;
    const layer = layerOf(urn)?.replace(/^host$/, "the system");
    const actions: Action[] =
      isSetUp && layer
        ? [
            {
              text: `${own.sign === "+" ? "configure" : "deconfigure"} ${layer}`,
            },
          ]
        : actionsOf(step, kinds);
    for (const action of actions) {
      const text = action.text.replace(
        new RegExp(` on ${title.replace("host ", "")}(?=$|[ :,])`),
        "",
      );
      section(action.release ? `release ${action.release}` : title).actions.push({
        ...action,
        text: isMissing ? `${text} (missing)` : text,
      });
    }
    own.drift.push(...renderDrift(step));
  }
  for (const { urn, message, severity } of diagnostics) {
    const step = steps.find((one) => one.urn === urn && one.isCustom);
    // Every machine has packages and files.
    if (
      severity !== "info" ||
      !step ||
      (isAdoption(message) && step.type.startsWith("croft:host:"))
    )
      continue;
    const title = titleOf(step);
    const lines = message.trim().split("\n");
    section(title).announced.push(
      ...lines.map((line) => line.replace(new RegExp(`^${title.split(" ").at(-1)}: `), "")),
    );
  }
  return sections;
}

/** The step that says whether a host or a release comes or goes is first. */
const rankOf = ({ type, name }: Step) =>
  [machineType, releaseType].includes(type) && !name.includes(".")
    ? 0
    : type.includes("helm")
      ? 1
      : 2;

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
function byVerb(actions: readonly Action[]): string[] {
  const objects = new Map<string, string[]>();
  for (const text of new Set(actions.map((one) => one.text))) {
    const [verb = "", ...rest] = text.split(" ");
    objects.set(verb, [...(objects.get(verb) ?? []), rest.join(" ")]);
  }
  return [...objects].flatMap(([verb, all]) => filled(all, ", ").map((some) => `${verb} ${some}`));
}

function bodyOf({ announced, actions, drift }: Section, showsMinor: boolean): string[] {
  const major = actions.filter(({ isMinor }) => !isMinor);
  const isAlone = major.length + announced.length === 0 && (showsMinor || drift.length > 0);
  return [
    ...filled([...announced, ...byVerb(isAlone ? actions : major)], "; "),
    ...drift.map((line) => (line.startsWith(" ") ? line : `drift: ${line}`)),
  ];
}

function renderSections(sections: ReadonlyMap<string, Section>): string[] {
  const order = (title: string) => ["host", "release"].indexOf(title.split(" ")[0]!);
  const titles = [...sections.keys()].sort().sort((one, other) => order(other) - order(one));
  const merged = new Map<string, { head: string; body: string[] }>();
  for (const title of titles) {
    const section = sections.get(title)!;
    const body = bodyOf(section, order(title) >= 0 || merged.size === 0);
    if (body.length === 0) continue;
    // Hosts with the same changes share their lines.
    const key = title.startsWith("host ") ? JSON.stringify(body) : title;
    const head = merged
      .get(key)
      ?.head.replace("host ", "hosts ")
      .concat(title.replace("host", ","));
    merged.set(key, { head: head ?? `${section.sign} ${title}`, body });
  }
  return [...merged.values()].flatMap(({ head, body: [first, ...rest] }) => [
    `${head}: ${first}`,
    ...rest.map((line) => `    ${line}`),
  ]);
}

/** Warnings, errors, and what the program has printed. */
function renderMessages({ steps, diagnostics }: Preview): string[] {
  const texts = diagnostics.flatMap(({ urn = "", severity, message }) => {
    const text = message.trim();
    if (severity === "warning") return `warning: ${text}`;
    if (severity === "error") return `error: ${urn.includes("$") ? `${nameIn(urn)}: ` : ""}${text}`;
    return severity === "info" && steps.some((one) => one.urn === urn && one.isCustom) ? [] : text;
  });
  return [...new Set(texts)].flatMap((text) => text.split("\n"));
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
export function renderSummary(preview: Preview, kinds: Kinds, succeeded: boolean): string[] {
  return [
    ...renderSections(sectionsOf(preview, kinds)),
    ...renderMessages(preview),
    succeeded
      ? renderCounts(preview.steps)
      : "The preview has failed, and may be incomplete. Nothing was changed.",
  ].map(printable);
}
