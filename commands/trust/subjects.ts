import { layers } from "../../components/layers";
import type { DraftHost } from "../../inventory/draft";
import { InventoryError } from "../../inventory/inventory-error";
import { examine, noIncludes } from "../../inventory/read";
import { withoutComment } from "../../inventory/schema/ssh-key";
import type { SourceText } from "../../inventory/source";
import type { HostAccess } from "../../provider/access";

/** A host whose key is to be fetched. */
export interface Subject {
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly user: string;
  readonly offline: boolean;
  /** The pinned key. @default absent: there is none, or it is not a valid key */
  readonly pinned?: string;
  /** Name of the host through which it is reached. */
  readonly jump?: string;
}

/**
 * The hosts of an inventory by name. Host keys may be missing or invalid; the inventory must have
 * no other fault.
 * @throws InventoryError with all other faults
 */
export function subjectsOf(
  inventory: SourceText,
  readIncluded = noIncludes,
): ReadonlyMap<string, Subject> {
  // Charts do not matter here, so they are not checked.
  const { draft, faults } = examine(layers, { inventory, readIncluded });
  const others = faults.filter(({ path }) => !/^hosts\..*\.hostKey$/.test(path));
  if (others.length > 0) throw new InventoryError(others);
  return new Map(draft.hosts.map((host) => [host.name, subjectOf(host)]));
}

function subjectOf({ name, port, user, state, hostKey, jump, ...host }: DraftHost): Subject {
  const address = host.ssh ?? host.address;
  if (address === undefined) throw new Error(`${name}: no address, and no fault about it`);
  return {
    name,
    address,
    port,
    user,
    offline: state !== "present",
    ...(hostKey === undefined ? {} : { pinned: withoutComment(hostKey) }),
    ...(jump === undefined ? {} : { jump }),
  };
}

/**
 * How to connect to a host, with the keys known so far.
 * @returns instead, the name of a host on the way whose key is not known
 */
export function accessTo(
  subject: Subject,
  subjects: ReadonlyMap<string, Subject>,
  keys: ReadonlyMap<string, string>,
): HostAccess | string {
  const { name: host, address, port, user, offline } = subject;
  const own = { host, address, port, user, hostKey: keys.get(host) ?? "" };
  const access = offline ? { ...own, offline } : own;
  const jump = subject.jump === undefined ? undefined : subjects.get(subject.jump);
  if (jump === undefined) return access;
  const way = accessTo(jump, subjects, keys);
  if (typeof way === "string") return way;
  return way.hostKey === "" ? way.host : { ...access, jump: way };
}

/**
 * Hosts that are reached directly first, then those behind them, and so on; each wave in name
 * order.
 */
export function inWaves(subjects: ReadonlyMap<string, Subject>, names: readonly string[]) {
  const depth = (name: string): number => {
    const jump = subjects.get(name)?.jump;
    return jump === undefined ? 0 : depth(jump) + 1;
  };
  const waves: Subject[][] = [];
  for (const name of [...names].sort()) {
    const subject = subjects.get(name);
    if (subject !== undefined) (waves[depth(name)] ??= []).push(subject);
  }
  return waves.filter((wave) => wave !== undefined);
}
