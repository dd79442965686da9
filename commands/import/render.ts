import { isDeepStrictEqual } from "node:util";
import { isMapping } from "../../inventory/source";
import type { ImportPlan } from "./plan";

/** The release as plain data, without empty fields. */
export function renderRelease({ release, pages, reach, secrets, programs }: ImportPlan): object {
  const isAlone = isDeepStrictEqual(Object.keys(programs), [release]);
  const given = Object.fromEntries([...secrets.keys()].map((name) => [name, "given"]));
  return pruned({
    page: pages.length === 1 ? pages[0] : pages,
    ...reach,
    secrets: given,
    ...(isAlone ? programs[release] : { programs }),
  });
}

function pruned(fields: object): object {
  return Object.fromEntries(
    Object.entries(fields)
      .map(([name, it]: [string, unknown]) => [name, isMapping(it) ? pruned(it) : it] as const)
      .filter(([, it]) =>
        typeof it === "object" ? Object.keys(it!).length > 0 : it !== undefined,
      ),
  );
}
