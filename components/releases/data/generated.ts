/**
 * Keeps a release from starting on its data with the secrets of another `secretSeed`, also after a
 * `destroy`.
 */
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows, wordAndRest } from "#provider/text";
import { stackFileAdvice } from "../../common/secrets";
import { type Location, sharedStorage } from "../../data/volumes/live/folders";
import { localDirectory } from "../../data/volumes/live/local-disk";
import { unmountedFaults } from "../../data/volumes/live/mount-check";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { allowAdvice } from "../schema/allowances";
import { seedSetting } from "../secrets/secrets";
import { locationOfClaim, storedMounts } from "./mounts";
import { filtered, folderHasFiles, foldersOf, hasFiles } from "./refusals";

const script = shellScripts(__dirname, "generated.sh", { DIGESTS: "/var/lib/croft/generated" });

const presentWorkers = ({ workers }: Pick<ReleaseDataInputs, "workers">) =>
  workers.filter(({ offline }) => offline !== true);

/** Notes on every worker which values the generated secrets have now. */
export async function recordGenerated(session: Session, inputs: ReleaseDataInputs): Promise<void> {
  const lines = Object.entries(inputs.generated).map(([name, digest]) => `${name} ${digest}`);
  if (lines.length === 0) return;
  const write = { text: script("write_digests"), vars: { secret_digests: lines.join("\n") } };
  await Promise.all(presentWorkers(inputs).map((worker) => session.run(worker, write)));
}

/** @param live as in the state */
export async function seedRefusals(
  reader: Reader,
  declared: ReleaseDataInputs,
  live?: Partial<ReleaseDataInputs>,
): Promise<string[]> {
  const changed = await changedSecrets(reader, declared, live);
  // A container that allows a change of its secrets has no entry in `secrets`.
  const mounts = storedMounts(declared.volumes).filter(({ key }) =>
    Object.keys(declared.secrets[key] ?? {}).some((name) => changed.includes(name)),
  );
  if (mounts.length === 0) return [];
  const folders = await foldersOf(reader, declared);
  const withData = await filtered(mounts, async ({ source }) => {
    if ("path" in source) return true;
    const location = locationOfClaim(source);
    return hasFiles(folders, { ...source, location }) ?? mayHaveVolumes(reader, location, declared);
  });
  return [...new Set(withData.map(({ release }) => release))].map(
    (release) =>
      `the data of ${release} were made with another ${seedSetting}, and a database keeps its first password. ` +
      `${stackFileAdvice(declared.stack)} ${allowAdvice(release, "secret-changes")}`,
  );
}

/** @param location one that has no directory to list, as after a `destroy` */
async function mayHaveVolumes(
  reader: Reader,
  location: Location,
  { backing, workers }: ReleaseDataInputs,
): Promise<boolean> {
  // The location of a `disk` matches no worker: it may just not be mounted.
  const local = { hosts: workers.filter(({ host }) => host === location), folder: localDirectory };
  const place = location === sharedStorage ? backing : local;
  if (place === undefined || place.hosts.length === 0) return true;
  const { hosts, folder } = place;
  const holders = await filtered(hosts, async (access) => {
    if ((await folderHasFiles(reader, { access, folder })) ?? true) return true;
    return (await unmountedFaults(reader, access, [folder])).length > 0;
  });
  return holders.length > 0;
}

/**
 * The generated secrets that had another value. The workers are asked for those that the state does
 * not know.
 */
async function changedSecrets(
  reader: Reader,
  { generated, ...declared }: ReleaseDataInputs,
  live?: Partial<ReleaseDataInputs>,
): Promise<string[]> {
  const stated = live?.generated ?? {};
  const names = Object.keys(generated);
  const isKnown = names.every((name) => name in stated);
  const answers = await Promise.all(
    (isKnown ? [] : presentWorkers(declared)).map((worker) =>
      reader.probe(worker, { text: script("read_digests") }),
    ),
  );
  const noted = answers.flatMap(({ facts }) => rows(facts["digests"]).map(wordAndRest));
  return names.filter((name) => {
    if (name in stated) return stated[name] !== generated[name];
    const digests = noted.filter(([secret]) => secret === name).map(([, digest]) => digest);
    // One of the workers may have been offline, and have an older note.
    return digests.length > 0 && !digests.includes(generated[name]!);
  });
}
