import type { HostAccess } from "./access";
import { containsUnknown, isUnknown } from "./grpc/sentinels";
import type { InputFault, Properties } from "./kind";
import type { AnyKind } from "./kinds/registry";
import { parseHostKey } from "./ssh/host-key";

/** The declared inputs, with the `kept` ones taken from the state. A new resource starts with the Pulumi program's values. */
export function withKeptInputs(kind: AnyKind, olds: Properties, news: Properties): Properties {
  const offline = (news["access"] as HostAccess | undefined)?.offline === true;
  const keptEntries = Object.entries(kind.onChange)
    .filter(([name, effect]) => effect === "kept" || (offline && name === kind.entries))
    .filter(([name]) => olds[name] !== undefined)
    .map(([name]) => [name, olds[name]]);
  return { ...news, ...Object.fromEntries(keptEntries) };
}

/** Everything wrong with the inputs that can be found without contacting a host. */
export function checkInputs(kind: AnyKind, inputs: Properties): InputFault[] {
  const known = Object.keys(kind.onChange);
  const foreign = Object.keys(inputs)
    .filter((property) => !known.includes(property))
    .map((property) => ({ property, reason: `${kind.type} has no such input` }));
  const missing = known
    .filter((property) => !kind.optional?.includes(property))
    .filter((property) => inputs[property] === undefined || inputs[property] === null)
    .map((property) => ({ property, reason: "is required" }));
  const faults = [...foreign, ...missing, ...accessFaults(inputs["access"])];
  // `kind.check` may use any input, so it runs only if all are present and known. If some depend on resources that do not
  // exist yet, it runs during the update and not in the preview.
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
