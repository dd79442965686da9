import { parseImage } from "#inventory/image-reference";
import type { Change, Description } from "#provider/description";
import { topLevel } from "#provider/grpc/detailed-diff";
import { isUnknown } from "#provider/grpc/sentinels";
import { ownerOfRelease } from "../../secrets/secrets";
import { chartVersionKey, type Versions } from "../../upgrade/versions";
import type { ReleaseObjectsInputs } from "./resource";

export function describeRelease(change: Change<ReleaseObjectsInputs>): Description[] {
  const { release } = change.inputs;
  const subject = { release: ownerOfRelease(release) };
  const exposures = change.op === "delete" ? [] : describeExposures(change);
  const isSubject = subject.release === release;
  return [...describeStep(change), ...exposures].map((description) => ({
    ...description,
    subject,
    isSubject,
    isComplete: true,
  }));
}

function describeStep({
  op,
  inputs,
  drifted,
  details,
}: Change<ReleaseObjectsInputs>): Description[] {
  const { namespace, release, versions } = inputs;
  const name = `${namespace}/${release}`;
  if (op === "delete")
    return [{ verb: "forget", object: `the objects of ${name}: Helm deletes them`, isMinor: true }];
  const hasDrifted = drifted.some((path) => topLevel(path) !== "versions");
  const steps =
    op === "create"
      ? [
          { verb: "prepare", object: `the release ${name}`, isMinor: true },
          { verb: "install", object: describeVersions(versions) },
        ]
      : [{ verb: "restore", object: `the changed objects of ${name}`, isMinor: !hasDrifted }];
  if (details.length === 0) return steps;
  // Each begins with the release's name, for Pulumi's own output.
  const clauses = details.map((detail) => detail.replace(`${release}: `, ""));
  return [...steps, { verb: "update", object: release, details: clauses }];
}

function describeVersions(versions: Versions): string {
  if (isUnknown(versions)) return "its containers";
  if (chartVersionKey in versions) return `chart ${versions[chartVersionKey]}`;
  const containers = Object.entries(versions).map(([name, image]) => {
    const { repository = image, tag = "" } = parseImage(image) ?? {};
    return `${name} (${repository.split("/").at(-1)}:${tag})`;
  });
  return containers.join(", ") || "its secrets";
}

function describeExposures({ inputs, live }: Change<ReleaseObjectsInputs>): Description[] {
  const hasLogin = ({ chart }: ReleaseObjectsInputs) =>
    Boolean(chart && chart.edits.ingress?.logins);
  const losesLogin = live !== undefined && hasLogin(live) && !hasLogin(inputs);
  const privileges = gained("privileges", inputs, live);
  const exposures: Description[] = [];
  if (losesLogin) exposures.push({ verb: "remove", object: "the login of its chart's Ingresses" });
  if (privileges.length > 0)
    exposures.push({
      verb: "give",
      object: `its chart access to the nodes: ${privileges.join("; ")}`,
    });
  for (const object of gained("nodePorts", inputs, live)) exposures.push({ verb: "open", object });
  return exposures.map((description) => ({ ...description, effect: "exposes" }));
}

/** @param former undefined for a new release */
function gained(
  list: "privileges" | "nodePorts",
  { chart }: ReleaseObjectsInputs,
  former: ReleaseObjectsInputs | undefined,
): string[] {
  if (!chart) return [];
  const known = former === undefined || former.chart === false ? [] : former.chart?.[list];
  // The state of an older Croft does not tell.
  if (known === undefined) return [];
  return chart[list].filter((entry) => !known.includes(entry));
}
