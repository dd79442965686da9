import type { Host, Site } from "#inventory/site";
import type { ComponentFault } from "../../common/refuse";
import type { Secrets } from "../../common/secrets";
import { type BucketFolder, keySettings } from "./live/bucket";
import { backupServers, planBackups } from "./plan";

/** The copy of the repositories in a bucket. */
export interface CopyPlan {
  /**
   * The host that makes it. Its state does not count: the timer could not be removed from a host
   * that is offline. So there is no copy while it is down, even of a shared filesystem.
   */
  readonly host: Host;
  /** Has the repositories. */
  readonly folder: string;
  /** The hosts that have one. */
  readonly sources: readonly Host[];
  readonly bucket: BucketFolder;
}

/** @returns undefined for a site without `backups.copyTo` */
export function planCopy(site: Site): CopyPlan | undefined {
  const { to, copyTo } = site.backups ?? {};
  if (copyTo === undefined || to === undefined || !("folder" in to)) return undefined;
  const { endpoint, region = "", bucket } = copyTo;
  return {
    host: backupServers(site, to)[0]!,
    folder: to.folder,
    sources: planBackups(site).map(({ host }) => host),
    bucket: { endpoint, region, path: `${bucket}/${site.name}` },
  };
}

/** One for each of the bucket's keys that the stack's configuration lacks. */
export function bucketKeyFaults({ backups }: Site, secrets: Secrets): ComponentFault[] {
  if (backups?.copyTo === undefined) return [];
  return Object.values(keySettings)
    .filter((setting) => secrets.get(setting) === undefined)
    .map((setting) => ({
      path: "backups.copyTo",
      reason: `needs the bucket's keys; run \`npx croft secret set ${setting}\`, and keep a copy of it outside this site`,
    }));
}
