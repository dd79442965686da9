import type { Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { drainRefusals } from "#components/kubernetes/live/pods/unkept";
import { defaultNamespaceRefusals } from "#components/migrations/default-namespace";
import { sharedStorage } from "#components/data/volumes/live/folders";
import { directoryOn, parseLocation } from "#components/data/volumes/live/local-disk";
import { recordGenerated, seedRefusals } from "../../data/generated";
import { locationOfClaim } from "../../data/mounts";
import {
  describeHeir,
  describeSecretChange,
  possibleHeirs,
  secretChanges,
} from "../../data/secret-changes";
import { unmountedProbe, unmountedProblems } from "../../live/unmounted";
import { otherReleaseRefusals } from "../../data/other-releases";
import { dataRefusals, foldersOf, hasFiles } from "../../data/refusals";
import { arrivals } from "../../data/relocations";
import { describeData } from "./describe";
import type { ReleaseDataInputs } from "./resource";

const REMOVE_MARKS = shellScripts(__dirname, "kind.sh")("remove_marks");

export const kind: Kind<ReleaseDataInputs> = {
  type: "croft:releases:ReleaseData",
  onChange: {
    volumes: "update",
    mounts: "update",
    acceptedLosses: "silent",
    secrets: "update",
    generated: "update",
    awaited: "update",
    localHosts: "update",
    stack: "silent",
    sizes: "silent",
    namespaces: "silent",
    impliedNamespaces: "update",
    abandoned: "silent",
    directory: "silent",
    volumeHosts: "silent",
    workers: "silent",
  },
  onlyChecks: true,
  id: () => "releases",
  internal: [
    "volumes",
    "mounts",
    "secrets",
    "generated",
    "awaited",
    "localHosts",
    "impliedNamespaces",
  ],
  describe: describeData,

  read: async (reader, declared) => ({
    inputs: declared,
    warnings: await unmountedWarnings(reader, declared),
  }),

  async refuse(reader, declared, live) {
    const misplaced = await defaultNamespaceRefusals(reader, declared, live?.namespaces);
    if (misplaced.length > 0) return misplaced;
    const ofOthers = otherReleaseRefusals(declared, live);
    if (ofOthers.length > 0) return ofOthers;
    const ofVolumes = await dataRefusals(reader, declared, live);
    const leaving = (live?.workers ?? []).filter(({ host }) => !declared.localHosts.includes(host));
    return [
      ...ofVolumes.map(({ text }) => text),
      ...(await drainRefusals(reader, leaving, declared.acceptedLosses)),
      ...(await seedRefusals(reader, declared, live)),
    ];
  },

  async warn(reader, declared, live) {
    const unmounted = await unmountedWarnings(reader, declared);
    const changes = live === undefined ? [] : secretChanges(live, declared);
    const heirs = possibleHeirs(live?.volumes ?? {}, declared);
    if (changes.length + heirs.length === 0) return unmounted;
    const folders = await foldersOf(reader, declared, live);
    const withData = changes.flatMap((change) => {
      const sources = change.sources.filter(
        (source) =>
          "path" in source ||
          (hasFiles(folders, { ...source, location: locationOfClaim(source) }) ?? true),
      );
      return sources.length === 0 ? [] : describeSecretChange({ ...change, sources });
    });
    return [
      ...unmounted,
      ...withData,
      ...heirs.filter((heir) => hasFiles(folders, heir)).map(describeHeir),
    ];
  },

  create: recordGenerated,
  async update(session, olds, news) {
    await removeMarks(session, news, olds);
    await recordGenerated(session, news);
  },
  delete: () => Promise.resolve(),
};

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

async function unmountedWarnings(reader: Reader, inputs: ReleaseDataInputs): Promise<string[]> {
  const warnings = inputs.workers.map(async (access) => {
    const awaited = inputs.awaited.filter(({ host }) => host === access.host);
    if (awaited.length === 0 || access.offline === true) return [];
    const { stdout } = await reader.probe(access, unmountedProbe(awaited));
    return unmountedProblems(awaited, stdout).map(
      ({ subject, problem, advice }) => `${subject}: ${problem}. ${advice}`,
    );
  });
  return (await Promise.all(warnings)).flat();
}
