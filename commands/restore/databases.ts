/** A restore in place must not mix the files of a database from two points in time. */
import { posix } from "node:path";
import { runStep } from "../../components/data/lifecycle/steps";
import {
  isHostPath,
  type OpenBackup,
  select,
  type Selection,
} from "../../components/data/recovery/contents";
import { controlPlane } from "../../components/data/recovery/with-lease";
import { databaseAt } from "../../components/data/volumes/database-folders";
import type { Release } from "../../components/releases/schema";
import { dataMountOf, majorOf } from "../../components/releases/upgrade/postgres/layout";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import { command } from "../../inventory/suggest";

/** As `SQLITE_SUFFIXES` in croft_lifecycle/listing.py. */
const sqliteJournal = /-(wal|shm|journal)$/;

/** Where containers mount a volume. Only the cluster knows that of a chart. */
async function mountPaths(
  { name: release, namespace, programs }: Release,
  volume: Selection,
  context: SiteContext,
): Promise<string[]> {
  if (programs !== undefined)
    return programs
      .flatMap(({ volumes }) => volumes)
      .filter(
        (candidate) => ("path" in candidate ? candidate.path : candidate.claim) === volume.name,
      )
      .map(({ mountPath }) => mountPath);
  const access = !isHostPath(volume) && (await controlPlane(context));
  if (!access) return [];
  const request = { step: "claim_mounts", release, namespace, arguments: {} } as const;
  const mounts = await runStep(context.session, access, request);
  return mounts.filter(([claim]) => claim === volume.name).map(([, path]) => path);
}

/** @throws UsageError if the selection is only a part of a database */
export async function refusePartOfDatabase(
  release: Release,
  backup: OpenBackup,
  selection: Selection,
  context: SiteContext,
): Promise<void> {
  const { name, selected, isFile } = selection;
  if (selected === "") return;
  const path = name + selected;
  const copy = "or add --to FOLDER for a copy";
  const database = (await mountPaths(release, selection, context))
    .map((mountPath) => databaseAt(posix.dirname(mountPath + selected)))
    .find(Boolean);
  if (database !== undefined)
    throw new UsageError(
      `${path} is a part of the data of ${database}, which it would corrupt; restore all of ${name}, ${copy}`,
    );
  if (!isFile || !sqliteJournal.test(path)) return;
  const main = path.replace(sqliteJournal, "");
  const found = await select(backup, main, context).catch((error: unknown) => {
    if (!(error instanceof UsageError)) throw error;
  });
  if (found?.isFile)
    throw new UsageError(
      `${path} fits only the SQLite database of its time; restore ${main}, which includes it, ${copy}`,
    );
}

/**
 * Why PostgreSQL would not find its data in these volumes of a backup: each major version has a
 * folder of its own.
 */
export function otherMajorProblem(
  { name: release, programs = [] }: Release,
  { versions, time }: OpenBackup,
  restored: readonly { readonly name: string }[],
): string | undefined {
  for (const { name, image, environment, volumes } of programs) {
    const [saved, declared] = [majorOf(versions[name]), majorOf(image)];
    const volume =
      saved && declared && saved !== declared && dataMountOf(declared, environment, volumes)?.mount;
    if (
      volume &&
      restored.some((folder) => folder.name === ("claim" in volume ? volume.claim : volume.path))
    )
      return (
        `the backup is of PostgreSQL ${saved}, and ${name} is declared with ${declared}. If that edit is not applied yet, undo it. ` +
        `Otherwise \`${command("rollback", `${release} --at "${time}"`)}\` brings back the data together with their version`
      );
  }
  return undefined;
}
