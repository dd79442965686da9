import { isDeepStrictEqual } from "node:util";
import type { Edit } from "../../inventory/edit";
import { isMapping } from "../../inventory/is-mapping";
import type { Site } from "../../inventory/site";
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

/** The `networkPolicy.from` of each release that admits more than before. */
export function renderAdmissions({ admissions }: ImportPlan, { releases }: Site): Edit[] {
  return [...new Set(admissions.map(({ server }) => server))].map((server) => {
    const former = releases.find(({ name }) => name === server)?.networkPolicy?.from ?? [];
    const clients = admissions
      .filter((admission) => admission.server === server)
      .map(({ client }) => client);
    return [["releases", server, "networkPolicy", "from"], [...new Set([...former, ...clients])]];
  });
}

function pruned(fields: object): object {
  return Object.fromEntries(
    Object.entries(fields)
      .map(
        ([name, value]: [string, unknown]) =>
          [name, isMapping(value) ? pruned(value) : value] as const,
      )
      .filter(([, value]) =>
        typeof value === "object" ? Object.keys(value!).length > 0 : value !== undefined,
      ),
  );
}
