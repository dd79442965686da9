import type { CephCommand } from "./commands";
import type { OsdFacts } from "./facts";

/** The CRUSH root of all our OSDs and rules, which Ceph creates with the first OSD. */
export const ROOT = "default";

/** A CRUSH rule, by which pools choose the OSDs for their copies. */
export interface RuleFacts {
  readonly id: number;
  readonly name: string;
  /**
   * Failure domain, e.g. "host": no two copies on one host. "the rule NAME" if the rule has no
   * simple one.
   */
  readonly domain: string;
}

/** One step of a rule, as `ceph osd crush rule dump` prints it. */
interface RuleStep {
  readonly op: string;
  readonly num?: number;
  readonly type?: string;
  readonly item_name?: string;
}

/**
 * The failure domain of a rule. Only the form of `osd crush rule create-replicated` is understood:
 * take the root, choose as many buckets of a type as there are copies, and one OSD in each. A
 * device class limits which OSDs are chosen, and "set_" steps tune the search. Neither changes the
 * domain, so both are ignored.
 * @see docs.ceph.com, "CRUSH Maps", "Rules"
 */
export function domainOf(name: string, steps: readonly RuleStep[]): string {
  const [take, choose, emit, ...more] = steps.filter(({ op }) => !op.startsWith("set_"));
  const plain =
    take?.op === "take" &&
    take.item_name?.split("~")[0] === ROOT &&
    (choose?.op === "chooseleaf_firstn" || isOsd(choose)) &&
    choose?.num === 0 &&
    emit?.op === "emit" &&
    more.length === 0;
  return (plain ? choose.type : undefined) ?? `the rule ${name}`;
}

/** OSDs are chosen directly, since they have no leaves. */
function isOsd(step: RuleStep | undefined): boolean {
  return step?.op === "choose_firstn" && step.type === "osd";
}

/**
 * A rule that keeps copies on different hosts, and the command that creates one if there is none.
 * Ceph's own rule may have been edited in place, and its name cannot be used twice.
 */
export function hostRule(rules: readonly RuleFacts[]): { name: string; make: CephCommand[] } {
  const [first] = rules.filter(({ domain }) => domain === "host").sort((a, b) => a.id - b.id);
  if (first !== undefined) return { name: first.name, make: [] };
  const taken = (name: string) => rules.some((rule) => rule.name === name);
  let name = "replicated_host";
  for (let i = 2; taken(name); i++) name = `replicated_host_${i}`;
  const command = { prefix: "osd crush rule create-replicated", name, root: ROOT, type: "host" };
  return { name, make: [{ to: "mon", command }] };
}

/** Buckets and OSDs, as `ceph osd tree` prints them. */
export interface TreeNode {
  readonly id: number;
  readonly name: string;
  readonly type: string;
  readonly children?: readonly number[];
}

/** The nodes above a node in the CRUSH tree, from the root down. */
export function above(nodes: readonly TreeNode[], id: number): TreeNode[] {
  const parent = nodes.find(({ children }) => children?.includes(id) === true);
  return parent === undefined ? [] : [...above(nodes, parent.id), parent];
}

/**
 * A location in the CRUSH map, in Ceph's notation. Buckets that an owner has put in between (a
 * rack) are left out.
 */
export function place(root: string, host: string): string {
  return `root=${root} host=${host}`;
}

export function placeOf(nodes: readonly TreeNode[], id: number): string {
  const way = above(nodes, id);
  const root = way[0]?.type === "root" ? way[0].name : "(none)";
  return place(root, way.find(({ type }) => type === "host")?.name ?? "(none)");
}

const tebibyte = 2 ** 40;

/** Weight of a disk by Ceph's convention, as `ceph osd crush` takes it: TiB with five decimals. */
export function weightBySize(bytes: number): number {
  return Math.round((bytes / tebibyte) * 1e5) / 1e5;
}

/**
 * "size" if the weight matches the size, else the weight itself; Ceph's own rounding is no
 * difference.
 */
export function describeWeight({
  size,
  crushWeight,
}: Pick<OsdFacts, "size" | "crushWeight">): string {
  const near = Math.abs(crushWeight - weightBySize(size)) <= 0.0001 + crushWeight * 0.001;
  return near ? "size" : String(crushWeight);
}
