/** Reads the backups for a replacement, each thing once. */
import { isOfHost } from "../../components/data/backups/live/places";
import { type Archive, read, type ReadableArchive } from "../../components/data/recovery/archives";
import { openBackup, type OpenBackup, select } from "../../components/data/recovery/contents";
import {
  archivesOfOwner,
  readableArchives,
  releaseArchives,
  type RepositoryChoice,
  type StoredBackup,
} from "../../components/data/recovery/repositories";
import { isInFolders } from "../../components/data/volumes/backup-modes";
import { removedAdvice } from "../restore/release";
import type { Dialogue } from "../run";
import type { SiteContext } from "../site";
import { allClaims, archivedName, type HostVolume, sourceOf } from "./transfers";

/** What a choice of backups has to know. */
export interface Backups {
  /** Oldest first. @throws UsageError if some may be missing */
  of(release: string): Promise<readonly StoredBackup[]>;
  open(backup: StoredBackup): Promise<Pick<OpenBackup, "volumes" | "versions">>;
  /** The newest backup of the host's own files, if `backups.folders` covers this volume. */
  ofHostWith(volume: HostVolume): Promise<Archive | undefined>;
}

/** Why a backup is not to be trusted without a question; undefined if it is. */
export const doubtOf = ({ incompleteMark, hasShrunk }: StoredBackup) =>
  hasShrunk ? "has shrunk to less than half" : incompleteMark && "is incomplete";

export class SiteBackups implements Backups {
  private listing: ReturnType<typeof readableArchives> | undefined;
  private readonly opened = new Map<string, Promise<OpenBackup>>();

  /** @param before in seconds since 1970; later backups of hosts are ignored. @default none are */
  constructor(
    private readonly repositories: RepositoryChoice,
    private readonly context: SiteContext,
    private readonly before?: number,
  ) {}

  async of(release: string): Promise<StoredBackup[]> {
    if (this.listing === undefined) this.context.say("Reading the backups.");
    this.listing ??= readableArchives("a release", this.repositories, this.context);
    return (await this.listing)(release);
  }

  open(backup: StoredBackup): Promise<OpenBackup> {
    if (!this.opened.has(backup.name))
      this.opened.set(backup.name, openBackup(backup, this.context));
    return this.opened.get(backup.name)!;
  }

  async ofHostWith(volume: HostVolume): Promise<ReadableArchive | undefined> {
    const { context, before } = this;
    const folder = sourceOf(volume);
    if (!isInFolders(context.site, folder)) return undefined;
    const all = (await archivesOfOwner(volume.host, context))?.filter(({ name }) => isOfHost(name));
    if (!all?.[0]) return undefined;
    const limit =
      before && (await read(all[0].by, "print_local_time", { seconds: String(before) }, context));
    const newest = all.findLast(({ time }) => !limit || time <= limit.trim());
    const vars = { archive: newest?.name ?? "", path: folder.slice(1) };
    return newest && (await read(newest.by, "print_type", vars, context)) ? newest : undefined;
  }

  /** Whether a restore could bring back any file of a volume. */
  async hasFiles(volume: HostVolume): Promise<boolean> {
    const { context } = this;
    const all = await this.of(volume.release);
    for (const backup of new Set([all.at(-1), all.findLast((other) => !doubtOf(other))])) {
      const open = backup && (await this.open(backup));
      for (const { name } of open?.volumes ?? []) {
        if (![name, allClaims].includes(archivedName(volume))) continue;
        const { by, archive, root } = await select(open!, name, context);
        if (await read(by, "print_any_file", { archive, path: root }, context)) return true;
      }
    }
    const ofHost = await this.ofHostWith(volume);
    const vars = { archive: ofHost?.name ?? "", path: sourceOf(volume).slice(1) };
    return ofHost !== undefined && (await read(ofHost.by, "print_any_file", vars, context)) !== "";
  }

  /**
   * The newest backup of each release that the inventory does not have. Repositories that cannot be
   * read are left out.
   */
  async ofRemovedReleases(): Promise<Map<string, StoredBackup>> {
    const { of, releases } = await releaseArchives(this.context, this.repositories);
    const declared = this.context.site.releases.map(({ name }) => name);
    return new Map(
      releases.filter((name) => !declared.includes(name)).map((name) => [name, of(name).at(-1)!]),
    );
  }
}

/** Their volumes may have been on a dead machine. */
export async function describeRemovedReleases(
  backups: SiteBackups,
  { say }: Dialogue,
): Promise<void> {
  for (const [name, { time }] of await backups.ofRemovedReleases().catch(() => []))
    say(
      `${name} is not in the inventory, so its backup of ${time} is not restored. To get its data back later, ${removedAdvice(name)}.`,
    );
}
