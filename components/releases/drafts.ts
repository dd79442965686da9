import type { Draft } from "../../inventory/draft";
import type { Finding, Path } from "../../inventory/fault";
import { namespaceOf } from "./schema";

export type DraftRelease = NonNullable<NonNullable<Draft["inventory"]["releases"]>[string]>;

/** A container as it is written, without what the schema refused. */
export interface DraftContainer {
  readonly name: string;
  readonly release: string;
  readonly namespace: string;
  /** The path of its fields in the inventory. */
  readonly path: Path;
  readonly config: NonNullable<NonNullable<DraftRelease["programs"]>[string]>;
}

/** The containers of all releases from images, in the order of the file. */
export function draftContainers({ inventory, isRefused }: Draft): DraftContainer[] {
  return Object.entries(inventory.releases ?? {}).flatMap(
    ([release, all = {}]): DraftContainer[] => {
      if (all.chart !== undefined) return [];
      const path = ["releases", release];
      const common = { release, namespace: namespaceOf(release, all) };
      if (all.programs !== undefined)
        return Object.entries(all.programs).map(([name, config = {}]) => ({
          ...common,
          name,
          path: [...path, "programs", name],
          config,
        }));
      const has = all.image !== undefined || isRefused([...path, "image"]);
      return has ? [{ ...common, name: release, path, config: all }] : [];
    },
  );
}

/** Why a container serves nothing, if it runs to completion. */
export function endsBecause(
  config: { readonly runBefore?: unknown; readonly schedule?: unknown } = {},
): string | undefined {
  if (config.runBefore !== undefined) return "has `runBefore`, so it serves nothing";
  return config.schedule === undefined ? undefined : "has a `schedule`, so it serves nothing";
}

/** A finding if there is a reason. */
export function found(path: Path, reason: string | false | undefined): Finding[] {
  return reason ? [{ path, reason }] : [];
}
