import { command } from "#inventory/suggest";
import { sameValue } from "#provider/grpc/detailed-diff";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { isLeftOut, namedReleases } from "../named-releases";
import { parseKey } from "./mounts";

/** If a run for some releases recorded the edit of another one, the run that applies it would not be guarded. */
export function otherReleaseRefusals(
  declared: ReleaseDataInputs,
  live?: ReleaseDataInputs,
): string[] {
  const inputs = ["volumes", "secrets", ...(live?.mounts ? (["mounts"] as const) : [])] as const;
  const edited = inputs.flatMap((input) =>
    Object.keys({ ...live?.[input], ...declared[input] }).filter(
      (key) => !sameValue(live?.[input][key], declared[input][key]),
    ),
  );
  const others = [...new Set(edited.map((key) => parseKey(key).release))].filter(isLeftOut);
  if (others.length === 0) return [];
  const all = command(
    "up",
    `${[...namedReleases(), ...others].join(" ")} --stack ${declared.stack}`,
  );
  return [`the volumes or secrets of ${others.join(" and ")} have changed too; run \`${all}\``];
}
