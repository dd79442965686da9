import { isMapping } from "#inventory/is-mapping";
import { propertyPath, sameValue } from "#provider/grpc/detailed-diff";
import { type Fields, without } from "./fields";

/**
 * A description of each difference between a live object and the wanted one, by path: `{
 * "spec.template.spec.containers[web].image": '"evil", released as "web:1"' }`. For a Secret,
 * without values.
 * @param origin where the wanted object comes from: "released"
 */
export function differingFields(
  live: Fields,
  wanted: Fields,
  origin: string,
): Record<string, string> {
  const secret = wanted["kind"] === "Secret";
  const found: Record<string, string> = {};
  compare("", stated(live), stated(wanted), (path, old, now) => {
    found[path] = secret ? `differs from what was ${origin}` : describeDifference(old, now, origin);
  });
  return found;
}

/** Without the server's bookkeeping and what controllers report. */
function stated(object: Fields): Fields {
  const metadata = isMapping(object["metadata"]) ? object["metadata"] : {};
  return {
    ...without(object, "status"),
    metadata: without(metadata, "managedFields", "generation", "resourceVersion"),
  };
}

type Report = (path: string, old: unknown, now: unknown) => void;

function compare(path: string, old: unknown, now: unknown, report: Report): void {
  if (isMapping(old) && isMapping(now)) {
    for (const key of new Set([...Object.keys(old), ...Object.keys(now)]))
      compare(propertyPath(path, key), old[key], now[key], report);
    return;
  }
  if (Array.isArray(old) && Array.isArray(now) && comparable(old, now)) {
    const [before, after] = [named(old), named(now)];
    for (const name of new Set([...before.keys(), ...after.keys()]))
      compare(`${path}[${name}]`, before.get(name), after.get(name), report);
    return;
  }
  if (!sameValue(old, now)) report(path, old, now);
}

/** If the common items of two lists are in a different order, the lists differ as a whole. */
function comparable(old: readonly unknown[], now: readonly unknown[]): boolean {
  const shared = (left: readonly unknown[], right: readonly unknown[]) => {
    const names = new Set(named(right).keys());
    return [...named(left).keys()].filter((name) => names.has(name)).join("\n");
  };
  return shared(old, now) === shared(now, old);
}

/** The items of a list by name if each has a unique one, else by index. */
function named(list: readonly unknown[]): Map<string, unknown> {
  const names = list.map((item) => (isMapping(item) ? item["name"] : undefined));
  const proper =
    names.every((name) => typeof name === "string") && new Set(names).size === names.length;
  return new Map(list.map((item, i) => [proper ? String(names[i]) : String(i), item]));
}

function describeDifference(old: unknown, now: unknown, origin: string): string {
  if (now === undefined) return `${brief(old)}, not ${origin}`;
  if (old === undefined) return `absent, ${origin} as ${brief(now)}`;
  const from = typeof old === "string" && typeof now === "string" ? firstDifference(old, now) : 0;
  return `${brief(old, from)}, ${origin} as ${brief(now, from)}`;
}

const maxLength = 80;

/** As JSON; a long text is cut to where it differs. */
function brief(value: unknown, from = 0): string {
  const text = typeof value === "string" ? value.slice(from) : JSON.stringify(value);
  const cut = text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
  const quoted = typeof value === "string" ? JSON.stringify(cut) : cut;
  return from === 0 ? quoted : `…${quoted}`;
}

/**
 * Index at which a long text begins to differ from another, less a few characters for context; 0
 * for short texts.
 */
function firstDifference(left: string, right: string): number {
  if (Math.max(left.length, right.length) <= maxLength) return 0;
  let same = 0;
  while (same < left.length && left[same] === right[same]) same += 1;
  return Math.max(0, same - maxLength / 4);
}
