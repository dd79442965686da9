import type { Draft, DraftHost } from "../draft";
import { type Finding, pathText } from "../fault";
import type { Inventory } from "../schema/inventory";
import { exampleContainerd, exampleVersion } from "../schema/kubernetes";
import { isNode, type Role } from "../site";
import { ownValue } from "../source";

/** Without its section, a role would silently do nothing. */
export function roleWithoutSection(
  { inventory, hosts, rolesKnown, isRefused }: Draft,
  by: readonly Role[],
  section: keyof Inventory,
  advice: string,
): Finding[] {
  if (!rolesKnown || section in inventory || isRefused([section])) return [];
  const host = hosts.find(({ roles }) => roles.some((role) => by.includes(role)));
  const role = host?.roles.find((candidate) => by.includes(candidate));
  if (host === undefined || role === undefined) return [];
  const reason = `${host.name} has the role ${role}, but there is no \`${section}\` section; ${advice}`;
  return [{ path: ["hosts", host.name, "roles"], reason }];
}

/**
 * How one host gets more roles without contradicting its class: "write
 * `roles: [monitoring, worker]` in classes.node".
 * @param suits which host is preferred
 */
export function rolesAdvice(
  { inventory, hosts }: Draft,
  added: readonly Role[],
  suits: (host: DraftHost) => boolean,
): string {
  const host = hosts.find(suits) ?? hosts[0];
  const roles = new Set([...(host?.roles ?? []), ...added]);
  if (added.includes("control-plane") && !hasTrafficToBalance(inventory))
    roles.delete("load-balancer");
  const write = `write \`roles: [${[...roles].join(", ")}]\``;
  if (host?.className === undefined) return `${write} in a host's class`;
  const [own, shared] = [pathText(["hosts", host.name]), pathText(["classes", host.className])];
  if (ownValue(inventory.classes ?? {}, host.className)?.roles === undefined)
    return `${write} in ${own}`;
  const alone = hosts.every((other) => other === host || other.className !== host.className);
  const place = alone ? shared : `a copy of ${shared} for ${host.name} alone`;
  const repeats = inventory.hosts?.[host.name]?.roles !== undefined;
  return `${write} in ${place}${repeats ? ` and in ${own}` : ""}`;
}

/**
 * A control plane has an API server of its own, so it can only balance web apps, exposed releases
 * and object storage.
 */
export function hasTrafficToBalance({ web, storage, releases = {} }: Draft["inventory"]): boolean {
  const exposed = Object.values(releases).some((release) => release?.expose);
  return web !== undefined || storage?.objects !== undefined || exposed;
}

/** Everything that a site without a `kubernetes` section must add to get a cluster. */
export function clusterAdvice(draft: Draft): string {
  const hasCharts = Object.values(draft.inventory.releases ?? {}).some((release) => release?.chart);
  const add = `add \`kubernetes: { version: ${exampleVersion}, containerd: ${exampleContainerd}${hasCharts ? ", parallelReleases: 2" : ""} }\``;
  const missing = (["control-plane", "worker"] as const).filter(
    (role) => draft.rolesKnown && !draft.hosts.some(({ roles }) => roles.includes(role)),
  );
  return missing.length === 0 ? add : `${add} and ${rolesAdvice(draft, missing, isNode)}`;
}

/** For a section whose pods need a cluster with a worker. @param why "releases need a cluster" */
export function workerFindings(draft: Draft, section: keyof Inventory, why: string): Finding[] {
  const { inventory, hosts, rolesKnown, isRefused } = draft;
  const finding = (reason: string) => [{ path: [section], reason }];
  if (!("kubernetes" in inventory) && !isRefused(["kubernetes"])) {
    // In that case the missing section is reported for the host.
    if (rolesKnown && hosts.some(isNode)) return [];
    return finding(`${why}, and this site has none; ${clusterAdvice(draft)}, or remove this`);
  }
  if (!rolesKnown || hosts.some(({ roles }) => roles.includes("worker"))) return [];
  return finding(
    `no host has the role worker, which this needs; give it to one: ${rolesAdvice(draft, ["worker"], isNode)}`,
  );
}
