import type { HostAccess } from "../access";
import { differences } from "../difference";
import { topLevel } from "../grpc/detailed-diff";
import { containsUnknown, isUnknown } from "../grpc/sentinels";
import { withoutOffline } from "../host-parts";
import type { InputFault, Properties } from "../kind";
import type { AnyKind } from "../kinds/registry";
import { parseHostKey } from "../ssh/host-key";
import type { Handler } from "./run";

export const check: Handler<"check"> = (run, { type, urn, olds, news }) => {
  const kind = run.kindOf(type);
  const inputs = withoutOffline(olds, withKeptInputs(kind, olds, news));
  const failures = checkInputs(kind, news);
  if (kind.survivesRenaming && failures.length === 0)
    run.declared.set(`${type} ${kind.id(inputs)}`, urn);
  const inspect = failures.length === 0 && run.inspections.get(urn);
  run.inspections.delete(urn);
  return inspect ? inspect(inputs).then(() => ({ inputs, failures })) : { inputs, failures };
};

export const diff: Handler<"diff"> = async (run, call) => {
  const { type, urn, news } = call;
  const kind = run.kindOf(type);
  const { onChange } = kind;
  const compare = (live: Properties) =>
    run.offline.possible(news, differences(onChange, live, news), kind.standing);
  let live = call.oldInputs;
  let diffs = compare(live);
  if (run.origins.mayHaveMissed(urn, onChange, news, diffs) && !containsUnknown(news)) {
    // Caught inside, since an outage that leaves the operation counts as reported.
    const found = await run.operations.read(call, news, (session) =>
      kind.read(session, news).catch(() => undefined),
    );
    live = found?.inputs ?? live;
    run.reread.set(urn, live);
    diffs = compare(live);
  }
  const named = [...diffs.keys()].filter((path) => !kind.internal?.includes(topLevel(path))).sort();
  for (const message of run.origins.explain(urn, onChange, live, news, named))
    call.log("info", message);
  // Two objects of the same name cannot exist on a host at once, so the old one is deleted first.
  return { diffs, deleteBeforeReplace: true };
};

/**
 * The declared inputs, with the `kept` ones taken from the state. A new resource starts with the
 * Pulumi program's values.
 */
function withKeptInputs(kind: AnyKind, olds: Properties, news: Properties): Properties {
  const offline = (news["access"] as HostAccess | undefined)?.offline === true;
  const keptEntries = Object.entries(kind.onChange)
    .filter(([name, effect]) => effect === "kept" || (offline && name === kind.entries))
    .filter(([name]) => olds[name] !== undefined)
    .map(([name]) => [name, olds[name]]);
  return { ...news, ...Object.fromEntries(keptEntries) };
}

/** Everything wrong with the inputs that can be found without contacting a host. */
function checkInputs(kind: AnyKind, inputs: Properties): InputFault[] {
  const known = Object.keys(kind.onChange);
  const foreign = Object.keys(inputs)
    .filter((property) => !known.includes(property))
    .map((property) => ({ property, reason: `${kind.type} has no such input` }));
  const missing = known
    .filter((property) => !kind.optional?.includes(property))
    .filter((property) => inputs[property] === undefined || inputs[property] === null)
    .map((property) => ({ property, reason: "is required" }));
  const faults = [...foreign, ...missing, ...accessFaults(inputs["access"])];
  // `kind.check` may use any input, so it runs only if all are present and known. If some depend on
  // resources that do not exist yet, it runs during the update and not in the preview.
  if (faults.length === 0 && !containsUnknown(inputs)) {
    faults.push(...(kind.check?.(inputs) ?? []));
  }
  return faults;
}

function accessFaults(access: unknown): InputFault[] {
  if (access === undefined || access === null || isUnknown(access)) {
    return [];
  }
  const { hostKey, port } = access as Partial<HostAccess>;
  const faults: InputFault[] = [];
  if (typeof port !== "number" || port < 1 || port > 65535) {
    faults.push({ property: "access.port", reason: "must be a port, 1 to 65535" });
  }
  if (!isUnknown(hostKey)) {
    try {
      parseHostKey(hostKey ?? "");
    } catch (error) {
      faults.push({ property: "access.hostKey", reason: (error as Error).message });
    }
  }
  return faults;
}
