import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { Host, Site } from "#inventory/site";
import { accessOf } from "#provider/access";
import { AuthorizedKey } from "#provider/kinds/authorized-key/resource";
import { File } from "#provider/kinds/file/resource";
import { Files } from "#provider/kinds/files/resource";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Mesh } from "../../mesh/mesh";
import type { Secrets } from "../../common/secrets";
import type { CephStorage } from "../../storage/ceph-storage";
import { writableFoldersOn } from "../volumes/writable";
import { BucketCopy } from "./bucket-copy";
import { HostBackup } from "./kinds/host-backup/resource";
import { PathSizes } from "./kinds/path-sizes/resource";
import { restoredFolder } from "./live/bucket";
import {
  backupScriptPath,
  cephfsCacheVersion,
  checkScriptPath,
  clockScriptPath,
  configuration,
  folderAt,
  healScriptPath,
  knownHosts,
  sizesScriptPath,
  sshConfiguration,
  sshKey,
  unit,
} from "./live/places";
import { type HostBackupPlan, passphraseSetting, planBackups } from "./plan";
import { type CopyPlan, planCopy } from "./plan-copy";
import { planReleaseBackups, type ReleaseBackupsPlan } from "./plan-releases";
import {
  checkScript,
  clockScript,
  healScript,
  renderBackupScript,
  renderBorgmatic,
  renderExternalKeyOptions,
  renderKeyOptions,
  renderKnownHosts,
  renderSsh,
  renderTimer,
  renderUnit,
  sizesScript,
} from "./render";
import { renderReleaseFiles } from "./render-releases";

export interface BackupsArgs {
  /** A site with a `backups` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** @default absent: no shared filesystem on this site */
  readonly storage?: CephStorage;
  /** What has succeeded once the shared filesystems are mounted. */
  readonly sharedFiles: readonly pulumi.Resource[];
  /** Must have passed `passphraseFaults` and `bucketKeyFaults`. */
  readonly secrets: Secrets;
}

/**
 * Nightly backups of every host, and of the releases that are named.
 *
 * Creates, for each host: its configuration; unless it is the backup server itself, a key that
 * opens its own repository and nothing else; the repository; the timer. With `copyTo`, also the
 * BucketCopy, and with paths the PathSizes.
 *
 * Delete keeps what has been backed up.
 */
export class Backups extends pulumi.ComponentResource {
  static readonly type = "croft:backups:Backups";
  /**
   * The host that backs up releases, and what it needs for that.
   * @default absent: no release is backed up
   */
  readonly ofReleases?: { readonly host: Host; readonly ready: readonly pulumi.Resource[] };

  constructor(name: string, args: BackupsArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Backups.type, name, {}, opts);
    const { site, hosts, mesh } = args;
    const plans = planBackups(site);
    const ofReleases = planReleaseBackups(site);
    const copy = planCopy(site);
    const measured = this.measurePaths(name, ofReleases, args);
    const repositories: pulumi.Resource[] = [];
    const forReleases: pulumi.Resource[] = [];
    for (const plan of plans) {
      const { host, server, repository, hostKey } = plan;
      const { access, ready } = hosts[host.name]!;
      const own = `${name}-${host.name}`;
      const service = renderUnit(plan);
      const { to, keep } = site.backups!;
      const releases = ofReleases?.by.host === host ? ofReleases : undefined;
      const files = new Files(
        own,
        {
          access,
          set: "backups",
          files: {
            [configuration]: renderBorgmatic(plan, keep),
            [backupScriptPath]: renderBackupScript(plan, writableFoldersOn(site, host)),
            [checkScriptPath]: checkScript,
            [clockScriptPath]: clockScript,
            [healScriptPath]: healScript,
            [sizesScriptPath]: sizesScript,
            [`/etc/systemd/system/${unit}`]: service,
            ...(releases && renderReleaseFiles(releases, keep)),
            ...(host === server
              ? {}
              : {
                  [sshConfiguration]: renderSsh(plan),
                  [knownHosts]: [...new Set([hostKey, releases?.borrowed?.hostKey ?? hostKey])]
                    .map(renderKnownHosts)
                    .join(""),
                }),
          },
        },
        // The timer must not find a large path in the settings.
        { parent: this, dependsOn: [...ready, ...(releases ? measured : [])] },
      );
      const keys =
        host === server
          ? []
          : this.sshAccess(own, plan, hosts, copy, releases?.borrowed?.repository);
      const keyOptions = renderExternalKeyOptions(site, plan);
      const backup = new HostBackup(
        own,
        {
          access,
          repository,
          keeper: server !== undefined && hosts[server.name]!.access,
          ...("folder" in to && to.host !== undefined && { server: to.host }),
          ...(server && { reserve: true }),
          ...(keyOptions && { keyOptions }),
          passphrase: pulumi.secret(args.secrets.get(passphraseSetting)!),
          cacheVersion: plan.readsCephfs ? cephfsCacheVersion : 0,
        },
        {
          parent: this,
          // It creates the repository, at the other end of the mesh, or on the shared filesystem.
          dependsOn: [
            files,
            ...keys,
            ...(server ? mesh.between([host.name, server.name]) : []),
            ...("folder" in to && to.host === undefined ? args.storage!.ready : []),
            // Borg's cache is discarded only when no mount can fill it with stale data again.
            ...(plan.readsCephfs ? [args.storage!.remounted] : []),
          ],
        },
      );
      repositories.push(backup);
      if (releases || ofReleases?.nodes.includes(host.name)) forReleases.push(backup);
      new Service(
        own,
        {
          access,
          unit: unit.replace(".service", ".timer"),
          unitText: renderTimer(releases !== undefined),
          // systemd reads the other unit again when this one is applied.
          restartOn: { service: sha256(service) },
          files: { service: `/etc/systemd/system/${unit}` },
        },
        // The timer may fire at any moment, so the repository must exist first.
        { parent: this, dependsOn: [backup] },
      );
    }
    if (ofReleases) this.ofReleases = { host: ofReleases.by.host, ready: forReleases };
    if (copy !== undefined) {
      const { secrets } = args;
      const host = hosts[copy.host.name]!;
      new BucketCopy("bucket", { plan: copy, host, repositories, secrets }, { parent: this });
    }
    this.registerOutputs({});
  }

  /** None if the inventory names a mode for every `path`. */
  private measurePaths(
    name: string,
    plan: ReleaseBackupsPlan | undefined,
    { hosts, sharedFiles }: BackupsArgs,
  ): PathSizes[] {
    const paths = (plan?.releases ?? [])
      .flatMap(({ paths }) => paths)
      .filter(({ isDefault }) => isDefault);
    if (paths.length === 0) return [];
    const places = Object.fromEntries(
      paths.map(({ name: path, release, host, folder, excluded }) => [
        path,
        {
          release: release.name,
          access: accessOf(host),
          folder,
          excluded: excluded.map((inner) => folder + inner.slice(path.length)),
        },
      ]),
    );
    // A share that is not mounted yet would count as empty.
    const dependsOn = paths.flatMap(({ host, mountPoint }) =>
      mountPoint === undefined ? hosts[host.name]!.ready : sharedFiles,
    );
    const inputs = { paths: Object.keys(places).sort(), places };
    return [new PathSizes(name, inputs, { parent: this, dependsOn })];
  }

  /**
   * The SSH key with which a host reaches its repository on the backup server, a downloaded copy of
   * it, and one that it borrows.
   */
  private sshAccess(
    name: string,
    { host, server, repository }: HostBackupPlan,
    hosts: BackupsArgs["hosts"],
    copy: CopyPlan | undefined,
    borrowed: string | undefined,
  ): pulumi.Resource[] {
    const from = hosts[host.name]!;
    const key = new tls.PrivateKey(name, { algorithm: "ED25519" }, { parent: this });
    const file = new File(
      name,
      {
        access: from.access,
        path: sshKey,
        content: pulumi.secret(key.privateKeyOpenssh),
        mode: "0600",
        sensitive: true,
      },
      { parent: this, dependsOn: [...from.ready] },
    );
    if (server === undefined) return [file];
    const to = hosts[server.name]!;
    const fetched = copy ? [`${restoredFolder(copy.folder)}/${host.name}`] : [];
    const authorized = new AuthorizedKey(
      name,
      {
        access: to.access,
        purpose: `croft-backups-${host.name}`,
        key: key.publicKeyOpenssh.apply((key) => key.trim()),
        options: renderKeyOptions(
          host,
          folderAt(repository),
          ...fetched,
          ...(borrowed ? [folderAt(borrowed)] : []),
        ),
      },
      { parent: this, dependsOn: [...to.ready] },
    );
    return [file, authorized];
  }
}
