import { defaults } from "./defaults";
import type { Finding, Path } from "./fault";
import { isMapping } from "./is-mapping";
import { roles } from "./schema/host";
import type { PowerConfig } from "./schema/power";
import type { Inventory, InventorySchema } from "./schema/inventory";
import type { Architecture, Host, Role } from "./site";
import { ownValue, positionKey } from "./source";
import { suggest } from "./suggest";

type Loose<T> = T extends readonly (infer Item)[]
  ? readonly (Loose<Item> | undefined)[]
  : T extends object
    ? { readonly [Key in keyof T]?: Loose<T[Key]> | undefined }
    : T;

/**
 * An inventory without the values that the schema refused, so that validation can continue with the
 * rest and the user sees all faults in one run. Every value in it is valid by itself; anything may
 * be missing.
 */
export interface Draft {
  readonly inventory: Loose<Inventory>;
  /** In name order, with the values of their classes and the defaults filled in. */
  readonly hosts: readonly DraftHost[];
  /**
   * False if the schema refused something that decides which host does what. Counting control
   * planes would then only report that fault a second time.
   */
  readonly rolesKnown: boolean;
  /**
   * Whether the schema refused the value at exactly this path, so that its absence is not another
   * fault.
   */
  readonly isRefused: (path: Path) => boolean;
  /** Like `isRefused`, for this path or anything inside it. */
  readonly hasRefused: (path: Path) => boolean;
}

export interface DraftHost {
  readonly name: string;
  readonly className?: string;
  /**
   * False if its class was refused or does not exist. What the class would have provided is then
   * not reported as missing.
   */
  readonly classKnown: boolean;
  readonly architecture?: Architecture;
  /** Sorted, without duplicates. */
  readonly roles: readonly Role[];
  readonly address?: string;
  readonly ssh?: string;
  readonly port: number;
  readonly user: string;
  readonly hostKey?: string;
  readonly jump?: string;
  readonly mesh?: string;
  readonly behind?: string;
  readonly state: Host["state"];
  readonly facing: Host["facing"];
  readonly power?: Loose<PowerConfig>;
  /** At the same positions as in the inventory; a refused one is undefined. */
  readonly disks: readonly (string | undefined)[];
  readonly packages: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly string[];
}

/** @param value plain data; @param refused what the schema found */
export function draftOf(
  schema: InventorySchema,
  value: unknown,
  refused: readonly Finding[],
): Draft {
  const inventory = without(value, refused) as Loose<Inventory>;
  const classes = inventory.classes ?? {};
  const hosts = Object.entries(inventory.hosts ?? {})
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([name, own]) => draftHost(name, own ?? {}, classes));
  const rolesKnown =
    inventory.hosts !== undefined &&
    hosts.every((host) => host.classKnown) &&
    !refused.some(({ path, meant }) => decidesRoles(path) || (meant && decidesRoles(meant)));
  const refusedPaths = refused.flatMap(({ path, meant }) => [path, ...(meant ? [meant] : [])]);
  const refusedKeys = new Set(refusedPaths.map(positionKey));
  // An unknown section may be a misspelling of any section that is missing.
  const unknownSection = refused.some(
    ({ path }) => path.length === 1 && !Object.hasOwn(schema.shape, path[0]!),
  );
  const isRefused = (path: Path) =>
    refusedKeys.has(positionKey(path)) ||
    (unknownSection && path.length === 1 && !Object.hasOwn(inventory, path[0]!));
  const hasRefused = (path: Path) =>
    refusedPaths.some((candidate) => path.every((step, at) => step === candidate[at]));
  return { inventory, hosts, rolesKnown, isRefused, hasRefused };
}

function draftHost(
  name: string,
  own: NonNullable<NonNullable<Loose<Inventory["hosts"]>>[string]>,
  classes: NonNullable<Loose<Inventory>["classes"]>,
): DraftHost {
  const shared = own.class === undefined ? undefined : ownValue(classes, own.class);
  const architecture = own.architecture ?? shared?.architecture;
  return {
    name,
    ...(own.class === undefined ? {} : { className: own.class }),
    classKnown: shared !== undefined,
    ...(architecture === undefined ? {} : { architecture }),
    roles: roles.filter((role) => (own.roles ?? shared?.roles ?? []).includes(role)).sort(),
    ...(own.address === undefined ? {} : { address: own.address }),
    ...(own.ssh === undefined ? {} : { ssh: own.ssh }),
    port: own.port ?? shared?.port ?? defaults.sshPort,
    user: own.user ?? shared?.user ?? defaults.user,
    ...(own.hostKey === undefined ? {} : { hostKey: own.hostKey }),
    ...(own.jump === undefined ? {} : { jump: own.jump }),
    ...(own.mesh === undefined ? {} : { mesh: own.mesh }),
    ...(own.behind === undefined ? {} : { behind: own.behind }),
    state: own.state ?? defaults.state,
    facing: own.facing ?? shared?.facing ?? defaults.facing,
    ...(own.power === undefined ? {} : { power: own.power }),
    disks: own.disks ?? [],
    packages: [...new Set(own.packages ?? shared?.packages)].filter((name) => name !== undefined),
    labels: strings({ ...shared?.labels, ...own.labels }),
    taints: [...new Set(own.taints ?? shared?.taints ?? [])].filter((taint) => taint !== undefined),
  };
}

function strings(record: Readonly<Record<string, string | undefined>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(record).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
}

/** Whether a path is a whole host or class, its roles or class, or a misspelling of those. */
function decidesRoles([section, name, field]: Path): boolean {
  if (section !== "hosts" && section !== "classes") return false;
  if (name === undefined || field === undefined) return true;
  const fields = ["class", "roles"];
  return fields.includes(String(field)) || suggest(String(field), fields) !== undefined;
}

/**
 * A copy without the values at the findings' paths: entries of mappings are removed, items of lists
 * become undefined.
 */
function without(value: unknown, findings: readonly Finding[]): unknown {
  const copy = structuredClone(value);
  if (!isMapping(copy)) return {};
  for (const { path } of findings) {
    const last = path.at(-1);
    if (last === undefined) return {};
    const parent = path.slice(0, -1).reduce<unknown>(child, copy);
    if (Array.isArray(parent)) parent[Number(last)] = undefined;
    else if (isMapping(parent)) delete parent[last];
  }
  return copy;
}

function child(parent: unknown, step: string | number): unknown {
  return typeof parent === "object" && parent !== null
    ? (parent as Record<string | number, unknown>)[step]
    : undefined;
}
