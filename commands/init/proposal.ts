/** The roles that `init` proposes for machines that have none. Pure. */
import { size } from "../../components/common/units";
import { isPublic } from "../../inventory/network";
import { table } from "../table";
import { dataHostOf } from "./files";
import { type Candidate, fits, memoryMiBOf } from "./fit";

const both = ["control-plane", "worker"];

export interface Proposed extends Candidate {
  /** Why it has its roles. */
  readonly reason: string;
}

const isOnSdCard = ({ facts }: Candidate) => facts.sdCard !== undefined;

export const withRole = <One extends Candidate>(machine: One, role: string): One => ({
  ...machine,
  host: { ...machine.host, roles: [...machine.host.roles, role] },
});

/**
 * In the same order. Machines that are too small for any site get the roles that they would need,
 * for `roleFaults` to name.
 */
export function proposeRoles<One extends Candidate>(machines: readonly One[]): (One & Proposed)[] {
  const assign = (machine: One, roles: readonly string[], reason: string) => ({
    ...machine,
    host: { ...machine.host, roles },
    reason,
  });
  if (machines.some(({ host }) => host.roles.length > 0))
    return machines.map((machine) => assign(machine, machine.host.roles, "as written"));

  const sturdy = machines.filter((machine) => !isOnSdCard(machine) && fits(machine, both));
  if (sturdy.length >= 3)
    return machines.map((machine) =>
      sturdy.slice(0, 3).includes(machine)
        ? assign(machine, both, "one of three control planes, so that any one may fail")
        : assign(machine, ["worker"], "three control planes are enough"),
    );

  const leader =
    sturdy[0] ??
    machines.find((machine) => fits(machine, both)) ??
    machines.find((machine) => fits(machine, ["control-plane"])) ??
    machines[0]!;
  return machines.map((machine) =>
    machine === leader
      ? assign(machine, ...leaderRoles(leader, machines.length))
      : assign(machine, ["worker"], whyOnlyWorker(machine, machines.length)),
  );
}

function leaderRoles(leader: Candidate, count: number): [roles: readonly string[], reason: string] {
  if (count === 1) return [both, "the only machine"];
  if (!fits(leader, both) && fits(leader, ["control-plane"]))
    return [["control-plane"], "too little memory for applications beside the control plane"];
  if (isOnSdCard(leader) && count >= 3)
    return [["control-plane"], "no applications, so that etcd has the SD card to itself"];
  return [both, "the only control plane"];
}

function whyOnlyWorker(machine: Candidate, count: number): string {
  if (count < 3) return "a second control plane would not survive the loss of the first";
  if (isOnSdCard(machine)) return "SD cards are too slow for three members of etcd";
  return fits(machine, both)
    ? "fewer than three machines suit a control plane"
    : "too small for a control plane beside applications";
}

/**
 * Monitoring goes to the machine with the data, whose loss its owner notices anyway. From there, it
 * reports the loss of the backups.
 * @returns undefined if no machine has the memory for it
 */
export function withMonitoringWhereItFits<One extends Candidate>(
  machines: readonly One[],
): One[] | undefined {
  if (machines.some(({ host }) => host.roles.includes("monitoring"))) return [...machines];
  const dataHost = dataHostOf(machines.map(({ host }) => host));
  const roomy = machines.filter((machine) => fits(machine, [...machine.host.roles, "monitoring"]));
  const chosen = roomy.find(({ host }) => host.name === dataHost) ?? roomy[0];
  return (
    chosen &&
    machines.map((machine) => (machine === chosen ? withRole(machine, "monitoring") : machine))
  );
}

/**
 * The machines that could be Ceph's storage hosts; none unless there are three.
 * @param hasEmptyDisk by name
 */
export function storageCandidates<One extends Candidate>(
  machines: readonly One[],
  hasEmptyDisk: (name: string) => boolean,
): One[] {
  const able = machines.filter(
    (machine) =>
      hasEmptyDisk(machine.host.name) &&
      !isPublic(machine.host.address) &&
      fits(machine, [...machine.host.roles, "storage"]),
  );
  return able.length >= 3 ? able : [];
}

export function renderProposal(machines: readonly Proposed[]): string[] {
  const rows = machines.map((machine) => [
    machine.host.name,
    size(memoryMiBOf(machine.facts) * 2 ** 20),
    isOnSdCard(machine) ? "SD card" : "disk",
    machine.host.roles.join(", ") || "none",
    machine.reason,
  ]);
  return table([["HOST", "MEMORY", "SYSTEM ON", "ROLES", "WHY"], ...rows]);
}

/** For roles that are written out; undefined if applications can run. */
export function kubernetesWarning(
  machines: readonly { readonly roles: readonly string[] }[],
): string | undefined {
  const roles = machines.flatMap((machine) => machine.roles);
  if (roles.length === 0 || roles.some((role) => both.includes(role))) return undefined;
  return (
    "warning: these roles leave the site without Kubernetes, so it can run no application. A written role replaces all " +
    "proposed ones: write ADDRESS,control-plane,worker,storage, or leave out the roles and answer the questions."
  );
}
