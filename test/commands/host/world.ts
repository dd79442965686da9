/** Two machines and their backups in memory, on which the planning code of `host replace` runs. */
import type { Backups } from "#commands/host/backups";
import type { Steps } from "#commands/host/hand-over";
import type { Replacement } from "#commands/host/journal";
import type { Content, Findings } from "#commands/host/choose-sources";
import { archivedName, type HostFolder, type HostVolume, sourceOf } from "#commands/host/transfers";
import type { StoredBackup } from "#components/data/recovery/repositories";
import type { Versions } from "#components/releases/upgrade/versions";

/**
 * `data` says which writes it has: "live" all of them, "early" those before the stop, and "backup"
 * those of last night.
 */
export interface Folder {
  content: Content;
  data?: "live" | "early" | "backup" | "half" | "foreign" | undefined;
}

export interface Backup {
  /** The names of its volumes. */
  readonly volumes: readonly string[];
  readonly versions: Versions;
}

export class FormerDied extends Error {}

export class World {
  readonly former = new Map<string, Folder>();
  readonly successor = new Map<string, Folder>();
  /** What the new machine had, by folder. */
  readonly setAside: [folder: string, data: Folder["data"]][] = [];
  /** By release. */
  readonly archives = new Map<string, Backup>();
  isRunning = true;
  isStopped = false;
  isRetired = false;
  /** The former machine dies when this many more steps have begun on it. */
  stepsToLive = Infinity;

  readonly findings: Findings = {
    source: (transfer) =>
      this.isRunning ? (this.former.get(sourceOf(transfer))?.content ?? "missing") : undefined,
    destination: ({ folder }) => this.successor.get(folder)?.content ?? "missing",
    fallsOnSystemDisk: () => false,
    hasFilesInBackup: (volume) => Promise.resolve(this.isArchived(volume)),
  };

  readonly backups: Backups = {
    of: (release) =>
      Promise.resolve(
        this.archives.has(release)
          ? [
              {
                name: `release@${release}@2026-12-01T02:00:00Z`,
                time: "last night",
              } as StoredBackup,
            ]
          : [],
      ),
    open: ({ name: archive }) => {
      const { volumes, versions } = this.archives.get(archive.split("@")[1]!)!;
      const place = { isLive: false, owner: ".", archive, root: "" };
      return Promise.resolve({ versions, volumes: volumes.map((name) => ({ ...place, name })) });
    },
    ofHostWith: () => Promise.resolve(undefined),
  };

  readonly steps: Steps = {
    prepare: () => this.onFormer(),
    copyFirst: async (copy) => {
      if (this.successor.get(copy.folder)?.content !== "unfinished") await this.steps.clear(copy);
      this.successor.set(copy.folder, { content: "unfinished", data: "half" });
      await this.onFormer();
      this.mirror(copy);
    },
    checkCeph: () => Promise.resolve(),
    stopReleases: async () => {
      await this.onFormer();
      this.isStopped = true;
    },
    retire: async () => {
      await this.onFormer();
      this.isRetired = true;
    },
    copyRest: async (copy) => {
      this.successor.get(copy.folder)!.data = "half";
      await this.onFormer();
      this.mirror(copy);
    },
    accept: ({ folder }) => {
      const copy = this.successor.get(folder)!;
      return Promise.resolve(void (copy.content = copy.data ? "files" : "empty"));
    },
    clear: ({ folder }) => {
      const { data } = this.successor.get(folder) ?? {};
      if (data !== undefined) this.setAside.push([folder, data]);
      return Promise.resolve(void this.successor.delete(folder));
    },
  };

  /** What `restoreLost` does. */
  restore(
    { lost, choices = [] }: Replacement,
    folderOf: (release: string, name: string) => string,
  ) {
    for (const { release, volumes } of choices)
      for (const name of volumes) {
        const volume = lost.find(
          (volume) => volume.release === release && archivedName(volume) === name,
        );
        const folder = volume?.folder ?? folderOf(release, name);
        void this.steps.clear({ host: "", folder });
        this.successor.set(folder, { content: "files", data: "backup" });
      }
  }

  private isArchived(volume: HostVolume): boolean {
    return this.archives.get(volume.release)?.volumes.includes(archivedName(volume)) === true;
  }

  /** Like rsync, it takes an unmounted folder for an empty one. */
  private mirror(copy: HostFolder): void {
    if (!this.isRunning) throw new Error(`${copy.folder} cannot be copied from a dead machine`);
    const { content, data } = this.former.get(sourceOf(copy))!;
    const readable = content === "unmounted" ? undefined : data;
    this.successor.get(copy.folder)!.data =
      readable === "live" && !this.isRetired ? "early" : readable;
  }

  /** Once the machine is known to be off, a step has nothing to do on it. */
  private onFormer(): Promise<void> {
    if (!this.isRunning || this.stepsToLive-- > 0) return Promise.resolve();
    this.isRunning = false;
    return Promise.reject(new FormerDied());
  }
}
