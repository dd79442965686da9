/**
 * A chart without a `namespace` may have been installed in `default`, where its release and its
 * volumes are still found.
 */
import type { Site } from "../../inventory/site";
import type { Reader } from "../../provider/kind";
import { findFolders, type Locations } from "../data/volumes/live/folders";

/** By name, the charts that do not write their namespace, each with the names of its claims. */
export type ImpliedNamespaces = Readonly<Record<string, readonly string[]>>;

export const planImpliedNamespaces = ({ releases }: Site): ImpliedNamespaces =>
  Object.fromEntries(
    releases
      .filter(
        ({ hasImpliedNamespace, namespace }) => hasImpliedNamespace && namespace !== "default",
      )
      .map(({ name, rendering }) => {
        const { created = [], mounted = [] } = rendering?.facts?.claims ?? {};
        return [name, [...created, ...mounted]];
      }),
  );

/** @param what "is installed" */
export const defaultNamespaceRefusal = (release: string, what: string): string =>
  `the chart ${release} ${what} in the namespace default, but would get the namespace ${release}, and start there without its data. ` +
  `Write \`namespace: default\` in releases.${release}, or \`namespace: ${release}\` if that is intended`;

/** @param installed the namespace of each release in the last run */
export async function defaultNamespaceRefusals(
  reader: Reader,
  declared: Locations & { readonly impliedNamespaces: ImpliedNamespaces },
  installed: Readonly<Record<string, string>> = {},
): Promise<string[]> {
  const arriving = Object.entries(declared.impliedNamespaces).filter(
    ([release]) => installed[release] !== release,
  );
  const former = arriving.flatMap(([, claims]) => claims.map((claim) => `default/${claim}`));
  const folders =
    former.length === 0 ? [] : [...(await findFolders(reader, declared, former)).values()];
  return arriving.flatMap(([release, claims]) => {
    if (installed[release] === "default") return defaultNamespaceRefusal(release, "is installed");
    const filled = claims.find((claim) =>
      folders.some((location) => location.get(`default/${claim}`)?.content === "files"),
    );
    return filled === undefined ? [] : defaultNamespaceRefusal(release, `has the volume ${filled}`);
  });
}
