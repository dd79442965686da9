/** Whether a machine can carry some roles, by the checks of the preview. */
import { capacityFaults, memoryFaults, parseCapacity } from "../../components/host/capacity";
import { planHost } from "../../components/host/plan";
import { layers } from "../../components/layers";
import { examine, siteWithoutHostKeys } from "../../inventory/read";
import { roles as allRoles } from "../../inventory/schema/host";
import { type NewHost, siteFiles } from "./files";
import type { Facts } from "./plan";

/** A machine that has been inspected. */
export interface Candidate {
  readonly host: NewHost;
  readonly facts: Facts;
}

/** The plan of a host with these roles, on a site as `init` writes it. */
function planOf(roles: readonly string[]) {
  const hostWith = (name: string, number: number, its: readonly string[]): NewHost => ({
    name,
    address: `192.168.1.${number}`,
    roles: its,
    disks: its.includes("storage") ? ["/dev/disk/by-id/disk"] : [],
  });
  const hosts = [hostWith("it", 1, roles), hostWith("other", 2, ["control-plane", "worker"])];
  // The number of control planes is odd.
  if (roles.includes("control-plane")) hosts.push(hostWith("third", 3, ["control-plane"]));
  const text = siteFiles("site", hosts, "schema.json")["stacks/site.yaml"]!;
  const site = siteWithoutHostKeys(examine(layers, { inventory: { file: "site.yaml", text } }));
  return planHost(
    layers,
    site,
    site.hosts.find(({ name }) => name === "it")!,
  );
}

const plans = new Map<string, ReturnType<typeof planOf>>();

/** A number that is missing refuses nothing. */
export const memoryMiBOf = ({ memoryKiB }: Facts) =>
  Math.floor(Number(memoryKiB || Infinity) / 1024);

/** What a machine lacks for these roles, a sentence each. */
export function lacksOf({ facts }: Candidate, roles: readonly string[]): string[] {
  if (roles.length === 0) return [];
  const key = allRoles.filter((role) => roles.includes(role)).join();
  if (!plans.has(key)) plans.set(key, planOf(key.split(",")));
  const { minimumMemoryMiB, demand } = plans.get(key)!;
  return [
    ...memoryFaults(memoryMiBOf(facts), minimumMemoryMiB),
    ...capacityFaults(parseCapacity(facts.capacity), demand, facts.node !== undefined),
  ];
}

export const fits = (machine: Candidate, roles: readonly string[]) =>
  lacksOf(machine, roles).length === 0;

/** Why machines cannot take their roles, a line each. */
export const roleFaults = (machines: readonly Candidate[]): string[] =>
  machines.flatMap((candidate) =>
    lacksOf(candidate, candidate.host.roles).map((fault) => `${candidate.host.name} ${fault}`),
  );
