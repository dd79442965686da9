import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { didYouMean } from "#inventory/suggest";

/**
 * Each `after` names other releases, and they form no cycle. A cycle is reported once, at the entry
 * that closes it.
 */
export function orderFindings({ inventory, isRefused }: Draft): Finding[] {
  const releases = Object.entries(inventory.releases ?? {});
  const names = releases.map(([name]) => name);
  const accepted = new Map(names.map((name) => [name, [] as string[]]));

  const reasonAgainst = (name: string, other: string): string | undefined => {
    if (other === name) return "is this release itself; remove it";
    if (!accepted.has(other)) {
      if (isRefused(["releases", other])) return undefined;
      const others = names.filter((other) => other !== name);
      return `${other} is not a release; ${others.length === 0 ? "remove it" : didYouMean(other, others)}`;
    }
    const back = chain(accepted, other, name);
    if (back !== undefined)
      return `makes a cycle: ${[name, ...back].join(" after ")}; remove one of these entries`;
    accepted.get(name)!.push(other);
    return undefined;
  };

  return releases.flatMap(([name, release]) =>
    (release?.after ?? []).flatMap((other, index) => {
      const reason = other && reasonAgainst(name, other);
      return reason ? [{ path: ["releases", name, "after", index], reason }] : [];
    }),
  );
}

/** The releases through which one waits for another, with both; undefined if it does not. */
function chain(
  after: ReadonlyMap<string, readonly string[]>,
  from: string,
  to: string,
  seen = new Set<string>(),
): string[] | undefined {
  if (from === to) return [to];
  if (seen.has(from)) return undefined;
  seen.add(from);
  for (const next of after.get(from)!) {
    const rest = chain(after, next, to, seen);
    if (rest !== undefined) return [from, ...rest];
  }
  return undefined;
}
