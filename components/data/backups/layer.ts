import type { Site } from "#inventory/site";
import type { Layer, PreparationOf } from "../../layer";
import { allows } from "../../releases/schema/allowances";
import { isSystemPath } from "../volumes/backup-modes";
import { claimsVolumes } from "../volumes/plan";
import { backupsTopic } from "./health/backups";
import { backupServers, passphraseFaults } from "./plan";
import { bucketKeyFaults, planCopy } from "./plan-copy";
import { backupsSection, type ReleaseBackup } from "./schema";
import { backupsFindings } from "./validate";

const writesPath = ({ programs = [] }: Site["releases"][number]) =>
  programs
    .flatMap(({ volumes }) => volumes)
    .some((volume) => "path" in volume && !volume.readOnly && !isSystemPath(volume.path));

/**
 * The site with every release that may have data in `backups.releases`. Only the cluster knows
 * whether a chart has volumes.
 */
function withAllReleases(site: Site): Site {
  const { backups } = site;
  if (backups === undefined) return site;
  const listed = backups.releases ?? [];
  const others = site.releases
    .filter(
      (release) =>
        !allows(release, "no-backup") && !listed.some(({ name }) => name === release.name),
    )
    .filter(
      (release) => release.chart !== undefined || claimsVolumes(release) || writesPath(release),
    )
    .map(({ name, chart }): ReleaseBackup => ({
      name,
      before: {},
      ...(chart && { mayBeStateless: true }),
    }));
  const releases = [...listed, ...others].sort((left, right) => (left.name < right.name ? -1 : 1));
  return { ...site, backups: { ...backups, releases } };
}

/**
 * `borg serve` keeps its lock until sshd notices that the client has lost power. Linux's defaults
 * take over two hours for that, and these six minutes, which is less than Borg waits for a lock.
 * @see tcp(7)
 */
const keepalive = { "net.ipv4.tcp_keepalive_time": "90", "net.ipv4.tcp_keepalive_intvl": "30" };

/** The backup server needs Borg as well, and backs itself up. */
const prepareBackups: PreparationOf = (site, host) => {
  if (site.backups === undefined) return {};
  const copies = planCopy(site)?.host.name === host.name;
  const { to, releases = [] } = site.backups;
  // It unpacks the backups that a lost control plane has made, and sends them to the nodes.
  const restores = releases.length > 0 && "folder" in to && to.host === host.name;
  const hasClients =
    "folder" in to &&
    backupServers(site, to).includes(host) &&
    backupServers(site, to).length < site.hosts.length;
  return {
    ...(hasClients && { parameters: keepalive }),
    packages: [
      "borgbackup",
      "borgmatic",
      ...(copies ? ["rclone"] : []),
      ...(restores ? ["rsync"] : []),
    ],
  };
};

export const backupsLayer: Layer = {
  section: backupsSection,
  complete: withAllReleases,
  findings: backupsFindings,
  preparation: prepareBackups,
  secrets: {
    backupPassphrase: "Encrypts the [backups](../guides/backups.md). Keep a copy outside the site.",
    bucketKeyId:
      "Key ID (at Backblaze B2, `keyID`) for the bucket with the [copy of the backups](../guides/backup-copy.md). Keep a copy outside the site.",
    bucketSecretKey:
      "The secret key (`applicationKey`) of `bucketKeyId`. Keep a copy outside the site.",
    stateKey:
      "Authenticates the [backups of the state](../concepts/state.md#its-backup) after a `pulumi up` at whose prompt the passphrase was typed.",
  },
  secretFaults: (site, secrets) => [
    ...passphraseFaults(site, secrets),
    ...bucketKeyFaults(site, secrets),
  ],
  status: { backups: backupsTopic },
};
