/** Events in the engine's format. setup/first-site has those of the real engine. */
import { parsePreview } from "#commands/engine/summary/events";
import { renderSummary } from "#commands/engine/summary/render";
import { isMapping } from "#inventory/is-mapping";
import { detailedDiff } from "#provider/grpc/detailed-diff";
import { SECRET_SIGNATURE, SIGNATURE_KEY } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/kind";
import type { Recording } from "../../support/record";

const siteType = "croft:index:Datacentre";

/**
 * @param types those of the components between the site and the resource, and its own, joined by
 * `$`
 */
export function step(types: string, name: string, live?: Properties, declared?: Properties) {
  const differences = live && declared && detailedDiff(live, declared);
  const edit = differences?.size === 0 ? "same" : "update";
  const metadata = {
    op: differences ? edit : live ? "delete" : "create",
    urn: `urn:pulumi:home::croft::${siteType}$${types}::${name}`,
    type: types.split("$").at(-1)!,
    old: live && { custom: true, inputs: live, outputs: {} },
    new: declared && { custom: true, inputs: declared },
    detailedDiff: differences && Object.fromEntries(differences),
  };
  return { resourcePreEvent: { metadata } };
}

type StepEvent = ReturnType<typeof step>;
export const refreshOf = ({ resourcePreEvent: { metadata } }: StepEvent) => ({
  resOutputsEvent: { metadata: { ...metadata, op: "refresh" } },
});
export const about = (
  { resourcePreEvent: { metadata } }: StepEvent,
  message: string,
  severity = "info",
) => ({
  diagnosticEvent: { urn: metadata.urn, message, severity },
});

/** Without the line that counts the resources. */
export async function summary(...events: object[]): Promise<string[]> {
  const log = events.map((event) => `${JSON.stringify(event)}\n`).join("");
  return (await renderSummary(parsePreview(log), true)).slice(0, -1);
}

/** The events of a preview that leads from what one program has declared to what another does. */
export function eventsBetween(before: Recording | undefined, after: Recording | undefined) {
  const olds = resourcesOf(before);
  const news = resourcesOf(after);
  const steps = [...new Map([...olds, ...news])].map(([key, { types, name }]) =>
    step(types, name, olds.get(key)?.inputs, news.get(key)?.inputs),
  );
  const metadata = {
    op: "same",
    urn: `urn:pulumi:home::croft::${siteType}::home`,
    type: siteType,
    old: before && { outputs: before.outputs },
    new: after && { outputs: after.outputs },
  };
  const registered = { ...metadata, new: metadata.old };
  return [
    { resOutputsEvent: { metadata: registered } },
    ...steps,
    { resOutputsEvent: { metadata } },
  ];
}

/** Without the components, by type and name. */
function resourcesOf(recording: Recording | undefined) {
  const all = new Map(recording?.resources.map((found) => [`${found.type} ${found.name}`, found]));
  const typesOf = (key: string): string[] => {
    const { type, parent } = all.get(key)!;
    return type === siteType ? [] : [...typesOf(parent), type];
  };
  return new Map(
    [...all]
      .filter(
        ([, { type, inputs }]) => !type.startsWith("croft:") || Object.keys(inputs).length > 0,
      )
      .map(([key, { name, inputs, secrets }]) => [
        key,
        { types: typesOf(key).join("$"), name, inputs: hidden(inputs, "", secrets) as Properties },
      ]),
  );
}

/** As the engine writes secrets into events. */
function hidden(value: unknown, path: string, secrets: readonly string[]): unknown {
  if (secrets.includes(path)) return { [SIGNATURE_KEY]: SECRET_SIGNATURE, ciphertext: "[secret]" };
  if (Array.isArray(value)) return value.map((item, at) => hidden(item, `${path}[${at}]`, secrets));
  if (!isMapping(value)) return value;
  const prefix = path === "" ? "" : `${path}.`;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, hidden(item, prefix + key, secrets)]),
  );
}
