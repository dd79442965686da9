import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Versions } from "../../components/releases/upgrade/versions";
import { replacementFile } from "../../inventory/replacement";
import type { Host } from "../../inventory/site";
import type { CephPlan } from "./ceph/plan";
import type { Entries } from "./entries";
import type { HostFolder, HostVolume } from "./transfers";

/** Where the lost volumes of one release come from. Those that it does not name start empty. */
export interface Choice {
  readonly release: string;
  /** The name of its own backup, and the volumes that are taken from it. */
  readonly archive?: string;
  readonly volumes: readonly string[];
  /** Those that only a backup of their host has. */
  readonly folders: readonly (HostFolder & { readonly archive: string })[];
  /** The names of those that start empty, although they should have data. @default none */
  readonly missing?: readonly string[];
}

/** What becomes of the folders of the new machines. */
export interface DataPlan {
  /** What is copied from the running machines, in this order. */
  readonly copies: readonly HostFolder[];
  /** The volumes that are restored, or start empty. */
  readonly lost: readonly HostVolume[];
  /** Where what a new machine has is set aside before that, and where it stays in use. */
  readonly cleared: readonly HostFolder[];
  readonly kept: readonly HostFolder[];
  /** The releases that are stopped meanwhile. */
  readonly releases: readonly string[];
  /** Whether the repositories are lost too, so that the copy in the bucket is read. */
  readonly fromCopy: boolean;
}

/** What the user has agreed to, and how far it has come. */
export interface Replacement extends DataPlan {
  /** What follows `host replace`. */
  readonly line: string;
  /**
   * In seconds since 1970. Backups from after `setUpAt` are of the new machines, and so have none
   * of the lost data.
   */
  readonly startedAt: number;
  readonly setUpAt?: number;
  readonly entries: Entries;
  /**
   * The hosts as they were, and the names of those whose former machines are dead, or still run.
   */
  readonly formers: readonly Host[];
  readonly dead: readonly string[];
  readonly running: readonly string[];
  /** @default absent: none of them is a host of Ceph */
  readonly ceph?: CephPlan;
  /** From `keysOf`. */
  readonly keys: Readonly<Record<string, unknown>>;
  /**
   * The versions that each release's data belonged to at the start, as far as the cluster has said.
   */
  readonly installed: Readonly<Record<string, Versions>>;
  /** The releases that another command had left stopped, and that an abort does not start. */
  readonly halfWritten: readonly string[];
  /** By host, a line for each folder that is only on its former disks. */
  readonly leftBehind: Readonly<Record<string, readonly string[]>>;
  /** The names of the copies in the bucket. Undefined until they are chosen. */
  readonly downloads?: readonly string[];
  /** Undefined until the backups can be read. */
  readonly choices?: readonly Choice[] | undefined;
  /**
   * What a backup or the state records for each release that starts with other versions than
   * declared. Undefined until all is chosen.
   */
  readonly versions?: Readonly<Record<string, Versions>> | undefined;
  /** The archives that have turned out to be damaged. */
  readonly damaged: readonly string[];
  /** A sentence for each release that has not got back all its data. */
  readonly gaps: readonly string[];
  readonly done: readonly string[];
}

/** A replacement's file in the project, by which it continues after an interruption. */
export class Journal {
  private readonly file: string;

  constructor(project: string, stack: string) {
    this.file = join(project, replacementFile(stack));
  }

  get exists(): boolean {
    return existsSync(this.file);
  }

  read(): Replacement {
    return JSON.parse(readFileSync(this.file, "utf8")) as Replacement;
  }

  write(changes: Partial<Replacement>): void {
    const text = JSON.stringify({ ...(this.exists && this.read()), ...changes }, undefined, 2);
    mkdirSync(dirname(this.file), { recursive: true, mode: 0o700 });
    writeFileSync(`${this.file}.new`, text, { flush: true });
    renameSync(`${this.file}.new`, this.file);
  }

  has(step: string): boolean {
    return this.read().done.includes(step);
  }

  /** Skips a step that has succeeded before. */
  async once(step: string, work: () => unknown): Promise<void> {
    if (this.has(step)) return;
    await work();
    this.write({ done: [...this.read().done, step] });
  }

  remove(): void {
    rmSync(this.file);
  }
}
