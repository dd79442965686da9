import type { Kind, Reader, Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { findFolders, type Folders, sharedStorage } from "../../../volumes/live/folders";
import { directoryOn, parseLocation } from "../../../volumes/live/local-disk";
import {
  type ClaimMount,
  claimMounts,
  describeLeft,
  describeSecretChange,
  leftVolumes,
  secretChanges,
} from "../../data/changes";
import { unmountedProbe, unmountedProblems } from "../../live/unmounted";
import { arrivalFault, arrivals, departureFaults } from "../../data/relocations";
import type { ReleaseDataInputs } from "./resource";

const REMOVE_MARKS = shellScripts(__dirname, "kind.sh")("remove_marks");

export const kind: Kind<ReleaseDataInputs> = {
  type: "croft:releases:ReleaseData",
  onChange: {
    volumes: "update",
    secrets: "update",
    awaited: "update",
    localHosts: "update",
    stack: "silent",
    sizes: "silent",
    abandoned: "silent",
    directory: "silent",
    volumeHosts: "silent",
    workers: "silent",
  },
  onlyChecks: true,
  id: () => "releases",
  sentence: (verb) =>
    `${verb === "update" ? "change" : "track"} the volumes and secrets of the releases`,

  read: async (reader, declared) => ({
    inputs: declared,
    warnings: await unmountedWarnings(reader, declared),
  }),

  async refuse(reader, declared, live) {
    const before = live?.volumes ?? {};
    const left = leftVolumes(before, declared.volumes).filter(
      ({ from }) => !declared.abandoned.includes(from.claim),
    );
    const arriving = arrivals(before, declared.volumes);
    const workers = declared.workers.map(({ host }) => host);
    const leaving = (live?.localHosts ?? []).filter((host) => !workers.includes(host));
    if (left.length + arriving.length + leaving.length === 0) return [];
    const folders = await foldersOf(reader, declared, live);
    const circumstances = { ...declared, folders, workers };
    // If the new claim already has data, the release is returning to an earlier volume.
    const stranded = left.filter(
      ({ from, to }) => (hasFiles(folders, from) ?? true) && !(to && hasFiles(folders, to)),
    );
    const misled = arriving.flatMap((one) => {
      const fault = arrivalFault(one, circumstances);
      return fault === undefined ? [] : { claim: one.claim, fault };
    });
    const reported = [...stranded.map(({ from }) => from), ...misled].map(({ claim }) => claim);
    return [
      ...stranded.map((one) => describeLeft(one, one.to && declared.sizes[one.to.claim])),
      ...misled.map(({ fault }) => fault),
      ...departureFaults(leaving, reported, circumstances),
    ];
  },

  async warn(reader, declared, live) {
    const unmounted = await unmountedWarnings(reader, declared);
    const changes = live === undefined ? [] : secretChanges(live, declared);
    if (live === undefined || changes.length === 0) return unmounted;
    const folders = await foldersOf(reader, declared, live);
    const withData = changes.flatMap((change) => {
      const sources = change.sources.filter(
        (one) =>
          "path" in one ||
          (hasFiles(folders, { ...one, location: one.host ?? sharedStorage }) ?? true),
      );
      return sources.length === 0 ? [] : describeSecretChange({ ...change, sources });
    });
    return [...unmounted, ...withData];
  },

  create: () => Promise.resolve(),
  update: (session, olds, news) => removeMarks(session, news, olds),
  delete: () => Promise.resolve(),
};

/** Of the former and the declared claims. It also asks the workers that leave in this run. */
function foldersOf(reader: Reader, declared: ReleaseDataInputs, live = declared): Promise<Folders> {
  const claims = [live, declared].flatMap(({ volumes }) => claimMounts(volumes));
  const workers = new Map([...live.workers, ...declared.workers].map((one) => [one.host, one]));
  return findFolders(reader, { ...declared, workers: [...workers.values()] }, [
    ...new Set(claims.map(({ claim }) => claim)),
  ]);
}

/** Undefined if no host can check. The claim of a chart stands for all of its namespace. */
function hasFiles(folders: Folders, { claim, location }: Pick<ClaimMount, "claim" | "location">) {
  const there = folders.get(location);
  const matches = (name: string) => name === claim || name.replace(/\/.*/, "/*") === claim;
  return there && [...there].some(([name, { content }]) => matches(name) && content === "files");
}

async function removeMarks(session: Session, news: ReleaseDataInputs, olds: ReleaseDataInputs) {
  for (const { claim, from, to } of arrivals(olds.volumes, news.volumes)) {
    if (from === undefined && to === sharedStorage) continue;
    const isShared = to === sharedStorage;
    const local = parseLocation(to);
    const hosts = isShared
      ? news.volumeHosts
      : news.workers.filter(({ host }) => host === local.host);
    const access = hosts.find(({ offline }) => offline !== true);
    const vars = { directory: isShared ? news.directory : directoryOn(local.disk), claims: claim };
    if (access !== undefined) await session.run(access, { text: REMOVE_MARKS, vars });
  }
}

/** A host that does not answer is reported by its own resources. */
async function unmountedWarnings(reader: Reader, inputs: ReleaseDataInputs): Promise<string[]> {
  const warnings = inputs.workers.map(async (access) => {
    const awaited = inputs.awaited.filter(({ host }) => host === access.host);
    if (awaited.length === 0 || access.offline === true) return [];
    const answer = await reader.probe(access, unmountedProbe(awaited)).catch(() => undefined);
    return unmountedProblems(awaited, answer?.stdout).map(
      ({ subject, problem, advice }) => `${subject}: ${problem}. ${advice}`,
    );
  });
  return (await Promise.all(warnings)).flat();
}
