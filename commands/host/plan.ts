/** What the replacement of hosts concerns; pure. */
import { listNames } from "../../components/common/units";
import { planCopy } from "../../components/data/backups/plan-copy";
import { type Host, type Site, withRole } from "../../inventory/site";
import { resourcesIn } from "../stack-state";
import type { CephPlan } from "./ceph/plan";

/** Why this command cannot replace these hosts. */
export function replacementFault(site: Site, hosts: readonly Host[]): string | undefined {
  const all = withRole(site, "control-plane");
  const staying = all.filter((host) => !hosts.includes(host));
  return staying.length > 0 && 2 * staying.length <= all.length
    ? `etcd has no quorum with ${listNames(staying)} alone; follow docs/recovery/lost-site.md#most-control-planes-are-lost`
    : undefined;
}

/** Whether no control plane stays. */
export const replacesCluster = (site: Site, hosts: readonly Host[]): boolean =>
  site.kubernetes !== undefined &&
  withRole(site, "control-plane").every(({ name }) => hosts.some((host) => host.name === name));

/** The same site, in which these hosts are not contacted. */
export const withOffline = (site: Site, names: readonly string[]): Site => ({
  ...site,
  hosts: site.hosts.map((host) =>
    names.includes(host.name) ? { ...host, state: "offline" } : host,
  ),
});

/**
 * The public halves of the hosts' keys for the mesh and the backup server, by URN.
 * @param state as exported
 * @param ceph a new one gets another key for its orchestrator. Its fsid follows from that, so no
 * former client or disk mistakes it.
 */
export function keysOf(
  state: string,
  names: readonly string[],
  ceph?: CephPlan,
): Record<string, unknown> {
  const endings = [
    ...names.flatMap((name) => ["mesh", "tinc", "backups"].map((layer) => `${layer}-${name}`)),
    ...(ceph?.isNew ? ["storage-orchestrator"] : []),
  ].map((key) => `:PrivateKey::${key}`);
  const keys = resourcesIn(state).filter(({ urn }) =>
    endings.some((ending) => urn.endsWith(ending)),
  );
  return Object.fromEntries(keys.map(({ urn, outputs }) => [urn, outputs?.["publicKeyOpenssh"]]));
}

/**
 * What only the owner can do once a host is replaced.
 * @param before the host as it was
 * @param leftBehind the data that only its former disks have
 */
export function ownersSteps(site: Site, before: Host, leftBehind: readonly string[]): string[] {
  const { name, address, roles } = site.hosts.find((host) => host.name === before.name)!;
  const { backups, peers } = site;
  const secrets = [
    ...(roles.includes("control-plane") ? ["the cluster's CAs and all its Secrets"] : []),
    ...(roles.includes("worker") ? ["the applications' data"] : []),
    ...(roles.includes("storage") ? ["Ceph's keys and data"] : []),
    ...(backups ? ["the passphrase of the backups"] : []),
    ...(planCopy(site)?.host.name === name ? ["the keys of the bucket"] : []),
  ];
  return [
    address !== before.address &&
      `In your router's DHCP settings and port forwards, replace ${before.address} with ${address}.`,
    peers.length > 0 &&
      `Give ${listNames(peers)} a new configuration from \`npx croft peer\`, since ${name} has a new key.`,
    backups &&
      !("folder" in backups.to) &&
      `Remove the former key of ${name} from the backup server's authorized_keys.`,
    backups &&
      `\`npx croft restore ${name} PATH\` brings back other files, such as those in /home. From tomorrow on, add --at with a day before the loss.`,
    leftBehind.length > 0 &&
      [
        `These data were not copied from the former ${name}, so copy what you need:`,
        ...leftBehind,
      ].join("\n      "),
    secrets.length > 0 &&
      `${leftBehind.length > 0 ? "Only then, erase" : "Erase"} the former disk of ${name}, which has ${new Intl.ListFormat("en").format(secrets)}. If somebody else has it, revoke the passwords and tokens ` +
        "that the site uses at other services, and see docs/recovery/lost-workstation.md#what-a-thief-gets.",
  ].filter((line) => typeof line === "string");
}
