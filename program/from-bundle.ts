/** Loads Croft from the one file that bundle.ts makes. */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Script } from "node:vm";

/** The modules with which a process, or a user's program, enters Croft. */
export const entries = {
  program: "index",
  sdk: "sdk/index",
  "mocked-program": "sdk/mocked-program",
  cli: "commands/main",
  "after-run": "commands/backup/after-run",
  provider: "provider/main",
  "command-plugin": "lab/plugins/command/main",
  "kubernetes-plugin": "lab/plugins/kubernetes/main",
  "tls-plugin": "lab/plugins/tls/main",
  "warm-up": "program/warm-up",
} as const;

export type Entry = keyof typeof entries;

const folder = join(require.resolve("croft/package.json"), "../dist/bundle");
export const bundleFile = join(folder, "all.cjs");

/** A cache works only with the flags of V8 that it was made with. Pulumi sets one in a program. */
export const codeCacheFiles = {
  plain: join(folder, "plain.cache"),
  underPulumi: join(folder, "under-pulumi.cache"),
};

/** The file that loads an entry from the bundle. */
export const entryFile = (entry: Entry) => join(folder, `${entry}.cjs`);

/** @param cachedData ignored by another version of V8 than the one that made it */
export function openBundle(source: string, cachedData?: Buffer) {
  const script = new Script(source, { filename: bundleFile, ...(cachedData && { cachedData }) });
  const bundle = { exports: {} as Record<Entry, () => unknown> };
  const define = script.runInThisContext() as (...parameters: unknown[]) => void;
  define(bundle, createRequire(bundleFile), folder);
  return { script, loaders: bundle.exports };
}

let opened: ReturnType<typeof openBundle> | undefined;

/** @returns what the entry's module exports */
export function fromBundle(entry: Entry): unknown {
  const isProgram = entry === "program" || entry === "sdk";
  const codeCacheFile = isProgram ? codeCacheFiles.underPulumi : codeCacheFiles.plain;
  opened ??= openBundle(
    readFileSync(bundleFile, "utf8"),
    existsSync(codeCacheFile) ? readFileSync(codeCacheFile) : undefined,
  );
  return opened.loaders[entry]();
}
