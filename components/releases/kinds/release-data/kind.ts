import { command } from "#inventory/suggest";
import type { Change, Description } from "#provider/description";
import { sameValue } from "#provider/grpc/detailed-diff";
import type { Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { drainRefusals } from "#components/kubernetes/live/pods/unkept";
import { defaultNamespaceRefusals } from "#components/migrations/default-namespace";
import { sharedStorage } from "#components/data/volumes/live/folders";
import { directoryOn, parseLocation } from "#components/data/volumes/live/local-disk";
import { recordGenerated, seedRefusals } from "../../data/generated";
import {
  dataFolderOf,
  isWholeNamespace,
  locationOfClaim,
  parseKey,
  placeOf,
  type StoredMount,
  storedMounts,
} from "../../data/mounts";
import {
  describeHeir,
  describeSecretChange,
  possibleHeirs,
  secretChanges,
} from "../../data/secret-changes";
import { unmountedProbe, unmountedProblems } from "../../live/unmounted";
import { dataRefusals, foldersOf, hasFiles } from "../../data/refusals";
import { arrivals } from "../../data/relocations";
import { isLeftOut, namedReleases } from "../../named-releases";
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
    backing: "silent",
    workers: "silent",
  },
  optional: ["backing"],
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

/**
 * If a run for some releases recorded the edit of another one, the run that applies it would not be
 * guarded.
 */
function otherReleaseRefusals(declared: ReleaseDataInputs, live?: ReleaseDataInputs): string[] {
  const inputs = ["volumes", "secrets", ...(live?.mounts ? (["mounts"] as const) : [])] as const;
  const edited = inputs.flatMap((input) =>
    Object.keys({ ...live?.[input], ...declared[input] }).filter(
      (key) => !sameValue(live?.[input][key], declared[input][key]),
    ),
  );
  const others = [...new Set(edited.map((key) => parseKey(key).release))].filter(isLeftOut);
  if (others.length === 0) return [];
  const all = command(
    "up",
    `${[...namedReleases(), ...others].join(" ")} --stack ${declared.stack}`,
  );
  return [`the volumes or secrets of ${others.join(" and ")} have changed too; run \`${all}\``];
}

/** One resource tracks the volumes of all releases. It changes no data. */
function describeData({ op, inputs, live }: Change<ReleaseDataInputs>): Description[] {
  const before = namedMounts(live);
  const after = op === "delete" ? [] : namedMounts(inputs);
  const added = after.filter((mount) => !before.some((old) => isSameMount(old, mount)));
  const removed = before.filter((old) => !after.some((mount) => isSameMount(old, mount)));
  const describeRemoval = (mount: StoredMount) => {
    const place = placeOf(mount.source);
    const isStillUsed = after.some(({ source }) => placeOf(source) === place);
    // These include `volumes.erase`.
    const mayBeErased = op === "update" && inputs.abandoned.includes(place);
    return isStillUsed || mayBeErased
      ? describeMount("unmount", mount)
      : describeKept(mount, live!);
  };
  const verb = op === "update" ? "change" : "track";
  return [
    { verb, object: "the volumes and secrets of the releases", isMinor: true },
    ...added.map((mount) => describeMount("mount", mount)),
    ...removed.map(describeRemoval),
  ];
}

const namedMounts = (inputs: ReleaseDataInputs | undefined) =>
  storedMounts(inputs?.volumes ?? {}).filter(({ source }) => !isWholeNamespace(placeOf(source)));

/** Whichever of the release's containers has it. */
const isSameMount = (mount: StoredMount, other: StoredMount) =>
  mount.release === other.release &&
  mount.mountPath === other.mountPath &&
  sameValue(mount.source, other.source);

function describeMount(verb: string, { release, mountPath, source }: StoredMount): Description {
  const subject = { release };
  if ("path" in source) return { subject, verb, object: `the folder ${source.path}` };
  return {
    subject,
    verb,
    object: `the volume ${mountPath}${source.host ? ` on ${source.host}` : ""}`,
  };
}

function describeKept(
  { release, mountPath, source }: StoredMount,
  { directory }: ReleaseDataInputs,
): Description {
  const { host, folder } = dataFolderOf(source, directory);
  const where = host === undefined ? folder : `${host}:${folder}`;
  return { subject: { release }, verb: "keep", object: `the data of ${mountPath} in ${where}` };
}
