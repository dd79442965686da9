import type { Site } from "../../inventory/site";
import { isWithin } from "../../inventory/validate/mounts";
import { databaseFolders } from "./database-folders";
import type { BackupMode } from "./schema";

/** What the inventory says about a volume, without the default. @param key a volume's name, or its `path` */
export function declaredMode(site: Site, release: string, key: string): BackupMode | undefined {
  const { volumes = {} } = site.backups?.releases?.find(({ name }) => name === release) ?? {};
  return Object.hasOwn(volumes, key) ? volumes[key] : undefined;
}

/** The well-known database that keeps its data at this path of a container. */
export function databaseAt(mountPath: string): string | undefined {
  return Object.entries(databaseFolders).find(([folder]) => isWithin(mountPath, folder))?.[1];
}
