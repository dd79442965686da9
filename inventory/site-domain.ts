/** `$(site:domain)`, with which one file serves the releases of several stacks. */
import type { Fault, Path } from "./fault";
import { isMapping } from "./is-mapping";
import { locate, type Source, valueAt } from "./source";

const mention = /\$\(site:[^)]*\)/g;
const domainMention = "$(site:domain)";

/**
 * That of the web apps, or else of the hosts. @param inventory plain data, which may have faults
 */
export function domainOf(inventory: unknown): string | undefined {
  const domain = valueAt(inventory, ["web", "domain"]) ?? valueAt(inventory, ["domain"]);
  return typeof domain === "string" ? domain.toLowerCase() : undefined;
}

/** Fills the domain into all strings of the releases. */
export function withSiteDomain(source: Source): { source: Source; faults: Fault[] } {
  const releases = valueAt(source.value, ["releases"]);
  const domain = domainOf(source.value);
  const faults: Fault[] = [];
  const replacement = (written: string, path: Path) => {
    if (written === domainMention && domain !== undefined) return domain;
    const reason =
      written === domainMention
        ? `${written} has no value; add \`web.domain\` to the inventory`
        : `${written} is unknown; write ${domainMention}`;
    faults.push(locate(source, { path, reason }));
    return written;
  };
  const filled = (value: unknown, path: Path): unknown => {
    if (typeof value === "string")
      return value.replace(mention, (written) => replacement(written, path));
    if (Array.isArray(value)) return value.map((item, index) => filled(item, [...path, index]));
    if (!isMapping(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, inner]) => [name, filled(inner, [...path, name])]),
    );
  };
  if (!isMapping(releases)) return { source, faults };
  const value = { ...(source.value as object), releases: filled(releases, ["releases"]) };
  return { source: { ...source, value }, faults };
}
