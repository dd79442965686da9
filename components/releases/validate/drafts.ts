import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { namespaceOf } from "../schema";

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
      const has = hasSource(all, path, isRefused);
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

/** Whether a container has an `image` or a `build`, even one that the schema refused. */
export function hasSource(
  config: DraftContainer["config"],
  path: Path,
  isRefused: Draft["isRefused"],
): boolean {
  return (["image", "build"] as const).some(
    (field) => config[field] !== undefined || isRefused([...path, field]),
  );
}

/** A finding if there is a reason. */
export function found(path: Path, reason: string | false | undefined): Finding[] {
  return reason ? [{ path, reason }] : [];
}
