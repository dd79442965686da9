import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { replacementFile } from "../../inventory/replacement";
import type { Host } from "../../inventory/site";
import type { Entries } from "./entries";
import type { HostFolder, HostVolume } from "./plan";

/** Where the lost volumes of one release come from. Those that it does not name start empty. */
export interface Choice {
  readonly release: string;
  /** The name of its own backup, and the volumes that are taken from it. */
  readonly archive?: string;
  readonly volumes: readonly string[];
  /** Those that only a backup of their host has. */
  readonly folders: readonly (HostFolder & { readonly archive: string })[];
}

/** What the user has agreed to, and how far it has come. */
export interface Replacement {
  /** What follows `host replace`. */
  readonly line: string;
  /** In seconds since 1970. */
  readonly startedAt: number;
  readonly entries: Entries;
  /** The hosts as they were, and the names of those whose former machines are dead, or still run. */
  readonly formers: readonly Host[];
  readonly dead: readonly string[];
  readonly running: readonly string[];
  /** From `keysOf`. */
  readonly keys: Readonly<Record<string, unknown>>;
  /** What is copied from the running machines, and what is restored. */
  readonly copies: readonly HostFolder[];
  readonly lost: readonly HostVolume[];
  /** The releases that are stopped meanwhile. */
  readonly releases: readonly string[];
  /** Whether the repositories are lost too, so that the copy in the bucket is read. */
  readonly fromCopy: boolean;
  /** Undefined until the backups can be read. */
  readonly choices?: readonly Choice[] | undefined;
  /** The archives that have turned out to be damaged. */
  readonly damaged: readonly string[];
  /** A sentence for each release that has not got back all files of its backup. */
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

  /** Skips a step that has succeeded before. */
  async once(step: string, work: () => unknown): Promise<void> {
    if (this.read().done.includes(step)) return;
    await work();
    this.write({ done: [...this.read().done, step] });
  }

  remove(): void {
    rmSync(this.file);
  }
}
