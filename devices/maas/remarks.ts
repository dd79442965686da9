import type { Host, Role, Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import type { MaasMachine } from "./client";

/** The relevant part of an inventory. It may be missing values that MaaS has yet to provide. */
export interface MaasSite {
  readonly name: string;
  readonly maas: NonNullable<Site["maas"]>;
  readonly hosts: readonly MaasHost[];
}

type MaasHost = Pick<Host, "name" | "roles" | "state"> & { readonly address?: string };

/** A host of the inventory, and the machine of the same name. */
export interface Known {
  readonly host: MaasHost;
  readonly machine: MaasMachine;
}

/** The hosts that MaaS installs. */
export function knownHosts({ hosts }: MaasSite, machines: readonly MaasMachine[]): Known[] {
  return hosts.flatMap((host) => {
    const machine = machines.find(({ hostname }) => hostname === host.name);
    return machine === undefined ? [] : [{ host, machine }];
  });
}

/** Roles that a machine's tags give it, sorted; undefined if no tag gives any. */
export function rolesOf(site: MaasSite, { tag_names }: MaasMachine): readonly Role[] | undefined {
  const given = tag_names.flatMap((tag) => site.maas.roles[tag] ?? []);
  return given.length === 0 ? undefined : [...new Set(given)].sort();
}

/** How MaaS and the inventory differ, one message for each difference. */
export function remarks(site: MaasSite, machines: readonly MaasMachine[], stack: string): string[] {
  return knownHosts(site, machines).flatMap((known) => [
    ...statusRemarks(known, stack),
    ...installedRemarks(site, known, stack),
    ...roleRemarks(site, known, stack),
  ]);
}

/** Why a machine cannot answer, as far as MaaS knows. */
export function statusRemarks({ host, machine }: Known, stack: string): string[] {
  const { status_name: status } = machine;
  if (status === "Deployed" || host.state !== "present") return [];
  if (status === "Deploying") return [`${host.name}: MaaS is installing it`];
  const remedy = command("maas", `deploy --stack ${stack}`);
  return [`${host.name}: MaaS has not deployed it (${status}); \`${remedy}\` does it`];
}

function installedRemarks(site: MaasSite, { host, machine }: Known, stack: string): string[] {
  const { status_name, distro_series: has, ip_addresses: addresses } = machine;
  if (status_name !== "Deployed") return [];
  const { ubuntu } = site.maas;
  const remedy = command("maas", `reset --stack ${stack} ${host.name}`);
  return [
    ...(has === ubuntu
      ? []
      : [`${host.name}: has Ubuntu ${has}, not ${ubuntu}; \`${remedy}\` reinstalls it`]),
    ...(addresses.length === 0 || host.address === undefined || addresses.includes(host.address)
      ? []
      : [`${host.name}: its address in MaaS is ${addresses.join(", ")}, not ${host.address}`]),
  ];
}

function roleRemarks(site: MaasSite, { host, machine }: Known, stack: string): string[] {
  const given = rolesOf(site, machine);
  if (given === undefined || given.join() === host.roles.join()) return [];
  const has = host.roles.join(", ") || "no role";
  const remedy = command("maas", `--stack ${stack}`);
  return [
    `${host.name}: its tags in MaaS make it ${given.join(", ")}, and the inventory ${has}; \`${remedy}\` updates the inventory`,
  ];
}
