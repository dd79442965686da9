/** Groups the descriptions of steps by release, host and layer. */
import type { Description, Subject } from "#provider/description";
import { typesIn } from "#provider/urn";
import type { DescribedStep } from "./describe";
import type { Step } from "./events";

/** What is shown of a release, a host, or a layer. */
export interface Entry {
  /** In this order. */
  readonly kind: "release" | "host" | "layer";
  readonly name: string;
  /** Whether it is added, removed or changed. */
  sign: "+" | "-" | "~";
  readonly descriptions: Description[];
  readonly drift: string[];
}

const kinds = ["release", "host", "layer"] as const;

/** Releases first, then hosts, then layers; each by name. */
export function entriesOf(described: readonly DescribedStep[]): Entry[] {
  const entries = new Map<string, Entry>();
  const entryOf = (subject: Subject | undefined, step: Step): Entry => {
    const title = titleOf(subject, step);
    const key = `${kinds.indexOf(title.kind)} ${title.name}`;
    if (!entries.has(key)) entries.set(key, { ...title, sign: "~", descriptions: [], drift: [] });
    return entries.get(key)!;
  };
  // The step that adds or removes a subject decides how its other steps are shown.
  for (const { step, descriptions, drift } of described.toSorted(subjectsFirst)) {
    const own = entryOf(descriptions[0]?.subject, step);
    if (isOfSubject({ descriptions }) && !step.isMissing) own.sign = signs[step.op] ?? "~";
    own.drift.push(...drift);
    if (step.adoption !== undefined && !isBasic(step))
      own.descriptions.push({ verb: "adopt", object: step.name, details: [step.adoption] });
    for (const description of descriptions) {
      const entry = entryOf(description.subject, step);
      entry.descriptions.push(shownIn(entry, description, step));
    }
  }
  return [...entries.keys()].sort().map((key) => entries.get(key)!);
}

const signs: Partial<Record<Step["op"], Entry["sign"]>> = { create: "+", delete: "-" };

const isOfSubject = ({ descriptions }: Pick<DescribedStep, "descriptions">) =>
  descriptions[0]?.isSubject === true;

const subjectsFirst = (step: DescribedStep, other: DescribedStep) =>
  Number(isOfSubject(other)) - Number(isOfSubject(step)) ||
  (step.step.urn < other.step.urn ? -1 : 1);

export function titleOf(subject: Subject | undefined, step: Step): Pick<Entry, "kind" | "name"> {
  if (subject === undefined) return { kind: "layer", name: layerOf(step) };
  return "host" in subject
    ? { kind: "host", name: subject.host }
    : { kind: "release", name: subject.release };
}

/** "backups" for any resource below the component `croft:backups:Backups`. */
function layerOf({ urn }: Step): string {
  const [outermost, layer] = typesIn(urn);
  if (outermost !== "croft:index:Datacentre") return "other resources";
  return layer?.replace("pulumi:providers:", "croft:").split(":")[1] ?? "site";
}

/** Files, packages, units and the like, of which every host has dozens. */
const isBasic = ({ type }: Step) => type.startsWith("croft:host:");

function shownIn({ kind, sign }: Entry, description: Description, step: Step): Description {
  if (kind === "host" && sign !== "~" && isBasic(step) && !description.isSubject) {
    const layer = layerOf(step);
    const verb = sign === "+" ? "configure" : "deconfigure";
    if (description.effect === undefined)
      return { verb, object: layer === "host" ? "the system" : layer };
  }
  // A release that is gone needs no protection.
  if (kind === "release" && sign === "-" && description.effect === "exposes")
    return { ...description, effect: undefined };
  return description;
}
