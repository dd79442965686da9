import { secret, UNKNOWN } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/grpc/wire";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { isMap } from "../objects/manifest";
import { DEFAULT_TIMEOUT_SECONDS, type ReleaseInputs } from "./helm-command";
import { mergeMaps, withZeros } from "./release-check";
import { resourceNames } from "./resource-names";

/** Outputs that are not inputs. */
export const COMPUTED = ["resourceNames", "status"];

/**
 * Outputs from a stored release. `known` are earlier outputs, reused if the revision is the same.
 */
export function liveOutputs(live: StoredRelease, known: Properties): Properties {
  const { metadata } = live.chart;
  const knownStatus = known["status"] as { revision?: number } | undefined;
  // A revision's manifest never changes, and parsing YAML is slow.
  const same = knownStatus?.revision === live.version && known["resourceNames"] !== undefined;
  return {
    // As in the original, a value that an earlier read has found stays, also if the release no
    // longer has it.
    values: mergeMaps(known["values"], live.config ?? {}),
    version: metadata.version,
    resourceNames: same ? known["resourceNames"] : resourceNames(live.manifest),
    status: {
      appVersion: metadata.appVersion ?? "",
      chart: metadata.name,
      name: live.name,
      namespace: live.namespace,
      revision: live.version,
      status: live.info.status,
      version: metadata.version,
    },
  };
}

export function preview(inputs: Properties): Properties {
  const unknown = Object.fromEntries(COMPUTED.map((name) => [name, UNKNOWN]));
  return { ...inputs, ...unknown, __inputs: secret(inputs) };
}

/** Marks the inputs as secret again, since the engine returns outputs without these marks. */
export function sealed(outputs: Properties): Properties {
  return "__inputs" in outputs ? { ...outputs, __inputs: secret(outputs["__inputs"]) } : outputs;
}

/**
 * The inputs last sent to Helm. If that change failed, the engine's own record still has the
 * previous ones.
 */
export function given(outputs: Properties, inputs: Properties): Properties {
  return (outputs["__inputs"] as Properties | undefined) ?? inputs;
}

export function importedInputs(live: StoredRelease): Properties {
  return withZeros({
    name: live.name,
    namespace: live.namespace,
    chart: live.chart.metadata.name,
    version: live.chart.metadata.version,
    values: live.config ?? {},
    timeout: DEFAULT_TIMEOUT_SECONDS,
  });
}

/** The live values without those that were never declared, which the original ignores too. */
export function common(live: unknown, known: unknown): unknown {
  if (!isMap(live) || !isMap(known)) {
    return live;
  }
  const shared = Object.keys(known).filter((key) => key in live);
  return Object.fromEntries(shared.map((key) => [key, common(live[key], known[key])]));
}

export function omit(properties: Properties, names: readonly string[]): Properties {
  return Object.fromEntries(Object.entries(properties).filter(([name]) => !names.includes(name)));
}

export function idOf({ namespace, name }: ReleaseInputs): string {
  return `${namespace}/${name}`;
}

export function splitId(id: string): [string, string] {
  const [namespace, name] = id.includes("/") ? id.split("/") : ["default", id];
  return [namespace ?? "default", name ?? ""];
}
