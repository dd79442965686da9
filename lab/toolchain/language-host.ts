import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cacheEntry } from "./cache-entry";
import { sha256OfTexts } from "./hash";

const NAME = "pulumi-language-nodejs";

/**
 * A launcher for a language host that was built from source. The CLI sends the runtime's options in
 * its requests, but the version that can be built is older and accepts them only as arguments.
 * Without the launcher, it would load a TypeScript compiler for a program that is already compiled.
 * The caller holds the cache's lock.
 *
 * @param path of the host
 * @returns path of the launcher
 */
export async function languageHostLauncher(path: string): Promise<string> {
  const text = `#!/bin/sh\nexec '${path}' -typescript=false "$@"\n`;
  const make = (folder: string): Promise<void> => {
    const launcher = join(folder, NAME);
    writeFileSync(launcher, text);
    chmodSync(launcher, 0o755);
    return Promise.resolve();
  };
  const { folder } = await cacheEntry(`${NAME}-launcher`, sha256OfTexts(text), make);
  return join(folder, NAME);
}
