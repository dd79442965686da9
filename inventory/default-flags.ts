/** What the line `defaults: 2027` stands for. */
import type { Path } from "./fault";
import { isMapping } from "./is-mapping";
import { valueAt } from "./source";

export const defaultsYear = 2027;

interface DefaultFlag {
  /** With dots. Its first step is a section that the inventory must have, unless it is the only one. */
  readonly field: string;
  readonly value: true | string;
  /** @default always */
  readonly isValid?: (valueOf: (field: string) => unknown) => boolean;
}

/**
 * Sites rely on this table, so it never changes once it is released: another flag needs another year. A row sees the values of the rows
 * above it.
 */
export const defaultFlags: readonly DefaultFlag[] = [
  { field: "firewall", value: true },
  { field: "kubernetes.hardened", value: true },
  { field: "kubernetes.networkPolicies", value: true },
  {
    field: "kubernetes.chartPolicies",
    value: true,
    isValid: (valueOf) => valueOf("kubernetes.networkPolicies") === true,
  },
  { field: "kubernetes.kubeletConfig.seccompDefault", value: true },
  { field: "web.from", value: "home" },
  {
    field: "web.startPage",
    value: true,
    isValid: (valueOf) => valueOf("web.dnsProvider") === undefined,
  },
  { field: "web.chartIngresses", value: true },
  {
    field: "web.chartLogins",
    value: true,
    isValid: (valueOf) => valueOf("web.chartIngresses") === true,
  },
  {
    field: "volumes.localCharts",
    value: true,
    isValid: (valueOf) => valueOf("volumes.defaultHost") !== undefined,
  },
  {
    field: "volumes.colocate",
    value: true,
    isValid: (valueOf) => valueOf("volumes.defaultHost") !== undefined,
  },
  { field: "backups.allReleases", value: true },
];

/**
 * An inventory with its `defaults` written out, so that validation and plans know only the flags. Its own fields win.
 * @param inventory plain data, which may have faults
 * @returns also the values that were added
 */
export function expandDefaults(inventory: unknown): {
  value: unknown;
  added: (readonly [Path, unknown])[];
} {
  if (valueAt(inventory, ["defaults"]) !== defaultsYear) return { value: inventory, added: [] };
  const copy = { ...(inventory as object) } as Record<string, unknown>;
  const valueOf = (field: string) => valueAt(copy, field.split("."));
  const added: (readonly [Path, unknown])[] = [];
  for (const { field, value, isValid } of defaultFlags) {
    const path = field.split(".");
    const hasSection = path.length === 1 || isMapping(copy[path[0]!]);
    if (hasSection && (isValid?.(valueOf) ?? true) && addValue(copy, path, value))
      added.push([path, value]);
  }
  return { value: copy, added };
}

/** Copies the mappings on the way. @returns false if the inventory has a value there, or one that is no mapping above it */
function addValue(
  mapping: Record<string, unknown>,
  [key, ...rest]: readonly string[],
  value: unknown,
): boolean {
  const written = mapping[key!];
  if (rest.length === 0) {
    if (written === undefined) mapping[key!] = value;
    return written === undefined;
  }
  if (written !== undefined && !isMapping(written)) return false;
  const inner = { ...written };
  mapping[key!] = inner;
  return addValue(inner, rest, value);
}
