/**
 * Real servers of PostgreSQL 14 and 18, from conda-forge. Debian has only one major version at a
 * time.
 */
import { existsSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { condaPackages } from "../../lab/mirror/images/applications/downloads";
import { cacheFolder, packageRoot } from "../../lab/paths";

export const postgresMajors = [14, 18] as const;

const listOf = (name: string | number) => join(packageRoot(), `test/support/postgres/${name}.txt`);

/** It has the version in its name, and the binaries in usr/local/bin. */
export function postgresFolder(major: number): string {
  const [, version] = / postgresql (\S+)/.exec(readFileSync(listOf(major), "utf8"))!;
  return join(cacheFolder(), `postgresql-${version}`);
}

export async function ensurePostgres(): Promise<void> {
  for (const major of postgresMajors) {
    const folder = postgresFolder(major);
    if (existsSync(folder)) continue;
    for (const list of [listOf("libraries"), listOf(major)])
      await condaPackages(list).fetch(list, `${folder}.new`);
    renameSync(`${folder}.new`, folder);
  }
}
