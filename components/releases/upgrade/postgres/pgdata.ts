/**
 * The image initialises an empty PGDATA, so a version that looks in another folder would serve an
 * empty database.
 */
import { posix } from "node:path";
import type { Site } from "#inventory/site";
import { accessOf } from "#provider/access";
import type { Reader } from "#provider/kind";
import { rows } from "#provider/text";
import { inheritedHolder } from "#components/data/lifecycle/lease";
import { volumeAt } from "#components/data/volumes/model";
import type { Release } from "../../schema";
import type { DatabasePlace, UpgradePlan } from "../inputs";
import type { Versions } from "../versions";
import { dataMountOf, layoutOf, majorOf } from "./layout";
import { hostScript } from "./pod";

type Own = Omit<DatabasePlace, "taken">;

function databasesOf(site: Site, release: Release): Own[] {
  return (release.programs ?? []).flatMap(({ name, image, environment, volumes, ...rest }) => {
    const major = majorOf(image);
    const isServer = rest.runBefore === undefined && rest.schedule === undefined;
    const found = major && isServer && dataMountOf(major, environment, volumes);
    if (!major || !found) return [];
    const { mountPath } = found.mount;
    const { host, folder } = volumeAt(site, release, name, mountPath)!;
    const pgdata = found.folder ?? false;
    return { container: name, major, access: accessOf(host), folder, mountPath, pgdata };
  });
}

/** Where the servers of PostgreSQL in a release look for their data. */
export function planDatabases(site: Site, release: Release): DatabasePlace[] {
  return databasesOf(site, release).map((database) => ({
    ...database,
    taken: site.releases
      .flatMap((other) => databasesOf(site, other))
      .filter(({ access }) => access.host === database.access.host)
      .flatMap(({ folder, pgdata }) => (pgdata === false ? [] : posix.join(folder, pgdata))),
  }));
}

/**
 * Why a release's databases would start empty beside their data.
 * @param installed the versions that it runs, from which an upgrade converts; undefined if it is
 * not installed
 */
export async function emptyPgdataFaults(
  reader: Reader,
  { release, upgrade }: { readonly release: string; readonly upgrade: UpgradePlan },
  installed: Versions | undefined,
): Promise<string[]> {
  // A rollback or a move puts the data in place after its preview.
  if (inheritedHolder(release) !== undefined) return [];
  const running = Object.values(installed ?? {}).map(majorOf);
  const faults = (upgrade.databases ?? []).map(async (database) => {
    const found = await otherDatabases(reader, database);
    const isConverted = found.some(
      ({ major }) => major < database.major && running.includes(major),
    );
    const [newest] = found.sort((a, b) => b.major - a.major);
    return newest === undefined || isConverted ? [] : describe(database, newest);
  });
  return (await Promise.all(faults)).flat();
}

interface Found {
  readonly major: number;
  /** In the volume. */
  readonly folder: string;
}

async function otherDatabases(reader: Reader, database: DatabasePlace): Promise<Found[]> {
  const { access, folder, pgdata, taken } = database;
  if (access.offline === true) return [];
  const { stdout } = await reader.probe(access, {
    text: hostScript("list_other_databases"),
    vars: { folder, pgdata: pgdata === false ? "?" : pgdata },
  });
  return rows(stdout)
    .flatMap((row) => {
      const [, major, path = ""] = /^(\d+) \.\/?(.*)$/.exec(row) ?? [];
      return major === undefined ? [] : { major: Number(major), folder: path };
    })
    .filter((found) => !taken.includes(posix.join(folder, found.folder)));
}

function describe({ container, access, folder, mountPath }: DatabasePlace, found: Found): string {
  const { to, pgdata } = layoutOf(found.major, mountPath, found.folder);
  return (
    `${container} would initialise an empty database, although its volume has the data of PostgreSQL ${found.major} in ` +
    `${access.host}:${posix.join(folder, found.folder)}. To start on those, give it an image of version ${found.major}, the volume ` +
    `at ${to}, and ${pgdata ? `\`PGDATA: ${pgdata}\`` : "no `PGDATA`"}; upgrade it afterwards with \`npx croft update\`. ` +
    "To start empty on purpose, move those data out of the volume"
  );
}
