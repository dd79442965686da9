/** What the replacement of hosts concerns; pure. */
import { posix } from "node:path";
import { planCopy } from "../../components/backups/plan-copy";
import {
  placeOfClaim,
  placeOfLocal,
  volumesOf,
} from "../../components/lifecycle/data/release-volumes";
import type { Release } from "../../components/releases/schema";
import { listNames } from "../../components/units";
import { localVolumes, localVolumesOf } from "../../components/volumes/local";
import { planVolumes } from "../../components/volumes/plan";
import { type Host, type Site, withRole } from "../../inventory/site";
import { resourcesIn } from "../stack-state";

/** A folder on a host's own disk. */
export interface HostFolder {
  readonly host: string;
  readonly folder: string;
  /** The name of the claim whose `data` it is. @default absent: it is another folder */
  readonly claim?: string;
}

/** One with the data of a release. */
export interface HostVolume extends HostFolder {
  readonly release: string;
  /** As in a backup: the name of a claim, or a `path`. Or else `allClaims`. */
  readonly name: string;
}

/** Stands for the shared claims of a chart, whose names only the cluster and the backups know. */
export const allClaims = "its claims";

/** A `path` that belongs to the machine, and not to the application. */
const isOfSystem = (path: string, readOnly: boolean) =>
  /^\/(dev|proc|run|sys|var\/run|)(\/|$)/.test(path) ||
  (readOnly && /^\/(boot|etc|lib|usr|var\/log)(\/|$)/.test(path));

/** The volumes of a release that are on the disk of one host, and so neither on Ceph nor on a NAS. */
export function hostVolumesOf(site: Site, release: Release): HostVolume[] {
  const declared = (release.programs ?? []).flatMap(({ volumes }) => volumes);
  const places = volumesOf(site, release).flatMap((place, at) => {
    const volume = declared[at]!;
    if (!("path" in volume)) return { ...place, name: volume.claim };
    return isOfSystem(volume.path, volume.readOnly) ? [] : { ...place, name: volume.path };
  });
  const claims = release.rendering?.facts?.claims;
  const local = (release.chart ? localVolumesOf(site, release) : []).map((one) => {
    const name = posix.basename(one.claim);
    return { ...placeOfLocal(site, one, release.namespace, name), name };
  });
  const isLocal = (name: string) =>
    localVolumes(site).some(({ claim }) => claim === `${release.namespace}/${name}`);
  const hasClaims =
    release.chart &&
    planVolumes(site) &&
    (!claims || ![...claims.created, ...claims.mounted].every(isLocal));
  const shared = hasClaims ? [placeOfClaim(site, release.namespace, "any")] : [];
  const all = [
    ...places,
    ...local,
    ...shared.map((one) => ({
      ...one,
      folder: posix.join(one.folder, "../.."),
      name: allClaims,
      claim: undefined,
    })),
  ]
    .filter(({ mountPoint }) => mountPoint === undefined)
    .map(({ host, folder, name, claim }) => ({
      release: release.name,
      name,
      host: host.name,
      folder,
      ...(claim && { claim }),
    }));
  return [...new Map(all.map((one) => [labelOf(one), one])).values()];
}

export const labelOf = ({ host, folder }: HostFolder) => `${host}:${folder}`;

/** The folder with the repositories, if it is on one host. */
export function backupFolderOf({ backups }: Site): HostFolder | undefined {
  const to = backups?.to;
  return to && "folder" in to && to.host !== undefined
    ? { host: to.host, folder: to.folder }
    : undefined;
}

/** Why this command cannot replace these hosts. */
export function replacementFault(site: Site, hosts: readonly Host[]): string | undefined {
  const storage = hosts.filter(({ roles }) => roles.includes("storage"));
  if (storage.length > 0)
    return `Ceph has disks in ${listNames(storage)}, and has to replicate their data; follow "A storage host has died" in docs/recovery.md`;
  const all = withRole(site, "control-plane");
  const staying = all.filter((host) => !hosts.includes(host));
  return staying.length > 0 && 2 * staying.length <= all.length
    ? `etcd has no quorum with ${listNames(staying)} alone; follow "Most control planes are lost" in docs/recovery.md`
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

/** The public halves of the hosts' keys for the mesh and the backup server, by URN. @param state as exported */
export function keysOf(state: string, names: readonly string[]): Record<string, unknown> {
  const endings = names.flatMap((name) =>
    ["mesh", "tinc", "backups"].map((layer) => `:PrivateKey::${layer}-${name}`),
  );
  const keys = resourcesIn(state).filter(({ urn }) =>
    endings.some((ending) => urn.endsWith(ending)),
  );
  return Object.fromEntries(keys.map(({ urn, outputs }) => [urn, outputs?.["publicKeyOpenssh"]]));
}

/** What only the owner can do once a host is replaced. @param before the host as it was */
export function ownersSteps(site: Site, before: Host): string[] {
  const { name, address, roles } = site.hosts.find((host) => host.name === before.name)!;
  const { backups, peers } = site;
  const secrets = [
    ...(roles.includes("control-plane") ? ["the cluster's CAs and all its Secrets"] : []),
    ...(roles.includes("worker") ? ["the applications' data"] : []),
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
    secrets.length > 0 &&
      `Erase the former disk of ${name}, which has ${new Intl.ListFormat("en").format(secrets)}. If somebody else has it, revoke the passwords and tokens ` +
        'that the site uses at other services, and see "What a thief gets" in docs/recovery.md.',
  ].filter((line) => typeof line === "string");
}
