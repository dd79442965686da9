import type { Site } from "../inventory/site";
import { command } from "../inventory/suggest";
import { readText, TextFileError } from "../inventory/text-file";
import { UsageError } from "../inventory/usage-error";
import { catalogue } from "./catalogue";
import { parseLock } from "./lock";
import type { ArtifactSources } from "./resolve";
import { versionsOf } from "./stated";

/**
 * Everything that a site's hosts may download, with the hashes from its lock file.
 *
 * @throws UsageError naming the lock file and all its faults
 */
export function loadArtifacts(site: Site): ArtifactSources {
  const { lock: file, mirror } = site.artifacts;
  const rows = catalogue(versionsOf(site));
  const { rows: lock, faults } = parseLock(readLock(file));
  if (faults.length > 0) {
    const lines = faults.map(({ path, reason }) => `  ${file} ${path}: ${reason}`);
    throw new UsageError(["the artifact lock file has faults:", ...lines].join("\n"));
  }
  return { catalogue: rows, lock, mirror };
}

function readLock(file: string): string {
  try {
    return readText(file);
  } catch (error) {
    if (error instanceof TextFileError) throw new UsageError(error.message);
    throw new UsageError(unreadableLock(file, (error as NodeJS.ErrnoException).code));
  }
}

/** @param code of the system's error */
export const unreadableLock = (file: string, code: string | undefined): string =>
  `${file}: cannot be read (${code}); create it from upstream with "${command("lock")}", or set ` +
  "artifacts.lock in the inventory to your mirror's lock file";
