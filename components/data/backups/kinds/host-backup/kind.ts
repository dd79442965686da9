import { posix } from "node:path";
import { onHost } from "#provider/description";
import type { Answer, Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import { unmountedFaults } from "#components/data/volumes/live/mount-check";
import {
  backupConstants,
  folderAt,
  home,
  longestBackupSeconds,
  passphrase,
  sshKey,
  stateNote,
} from "../../live/places";
import type { HostBackupInputs } from "./resource";

/**
 * Enough for a nightly backup with few changes. A first one may hold Borg's lock for days, which no
 * run should wait for.
 */
const LOCK_WAIT_SECONDS = 120;

const script = shellScripts(__dirname, "kind.sh", {
  ...backupConstants,
  STATE_NOTE: stateNote,
  SSH_KEY: sshKey,
  LONGEST_BACKUP: longestBackupSeconds,
  LOCK_WAIT_SECONDS,
});
const READ = script("read_backup");
const APPLY = script("apply_backup");
const DISCARD = script("discard_files_cache");
const CHECK_REPOSITORY = script("check_repository");
const PRINT_KEY_LINE = script("print_key_line");
const RESERVE = script("ensure_reserve");

/** Also removes the metric, which would go stale and fire an alert. */
const REMOVE = `rm -rf ${home} ${passphrase} /var/lib/prometheus/node-exporter/croft-backup.prom`;

/** Two nights, one of which may have been missed. */
const OLD_SECONDS = 2 * 24 * 60 * 60;

export const kind: Kind<HostBackupInputs> = {
  type: "croft:backups:HostBackup",
  onChange: {
    access: "silent",
    repository: "update",
    keeper: "silent",
    server: "update",
    reserve: "update",
    keyOptions: "update",
    passphrase: "update",
    cacheVersion: "update",
  },
  optional: ["server", "reserve", "keyOptions"],

  check: ({ passphrase }) =>
    passphrase === "" || passphrase.includes("\n")
      ? [{ property: "passphrase", reason: "is empty or has several lines; set another one" }]
      : [],

  id: ({ access }) => access.host,

  describe: ({ op, inputs: { access, repository, keeper } }) => ({
    subject: onHost(access),
    verb: { create: "prepare", update: "update", delete: "stop" }[op],
    object: `the backups of ${access.host} on ${keeper ? keeper.host : repository}`,
  }),

  async read(reader, declared) {
    const { access, keeper } = declared;
    const vars = { folder: folderAt(declared.repository) };
    const [own, onServer] = await Promise.all([
      reader.probe(access, { text: READ }),
      // An offline backup server is not checked: the failing nightly backups already report it.
      keeper && !keeper.offline
        ? reader.probe(keeper, { text: CHECK_REPOSITORY, vars })
        : undefined,
    ]);
    const { repository, hash, rights } = own.facts;
    if (repository === undefined) return undefined;
    const isAbsent = onServer?.facts["gone"] !== undefined;
    // A repository whose disk is not mounted still exists, and a new one would hide its backups.
    const unmounted = isAbsent ? await diskFaults(reader, declared) : [];
    if (isAbsent && unmounted.length === 0) return undefined;
    const cacheVersion = Number(own.facts["cache_version"] ?? 0);
    const same = hash?.trim() === sha256(declared.passphrase) && rights === "";
    const live = same ? declared.passphrase : "[differs, is missing, or can be read by others]";
    const reserve = "reserve" in declared && onServer && { reserve: !onServer.facts["no_reserve"] };
    return {
      inputs: { ...declared, ...reserve, repository, passphrase: live, cacheVersion },
      warnings: [
        ...unmounted.map((fault) => `no backup can be made or restored: ${fault}`),
        ...warningsOf(access.host, own.facts),
      ],
    };
  },

  refuse: diskFaults,

  warn: async (reader, declared, live) => [
    ...(await historyWarnings(reader, declared, live)),
    ...(await keyWarnings(reader, declared, live)),
  ],

  async create(session, inputs) {
    await apply(session, inputs);
    await discardCache(session, inputs);
    await keepReserve(session, inputs);
  },

  async update(session, olds, news, changed) {
    // Opening the repository fails while a backup runs, so it is done only if needed. A state may
    // be older than `server`.
    const needsOpening =
      changed.length === 0 ||
      changed.includes("passphrase") ||
      changed.includes("repository") ||
      (changed.includes("server") && placeOf(olds) !== placeOf(news));
    if (needsOpening) await apply(session, news);
    await discardCache(session, news);
    await keepReserve(session, news);
  },

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE });
  },
};

/**
 * Whether the backup server lacks the disk with the repositories. The text names no client, so that
 * it is printed once.
 */
async function diskFaults(
  reader: Reader,
  { keeper, repository }: HostBackupInputs,
): Promise<string[]> {
  if (!keeper || keeper.offline) return [];
  return unmountedFaults(reader, keeper, [posix.dirname(folderAt(repository))]);
}

/** Where the repositories are: "nas:/srv/backups". */
const placeOf = ({ keeper, repository }: HostBackupInputs) =>
  keeper ? `${keeper.host}:${posix.dirname(folderAt(repository))}` : repository;

/**
 * What becomes of the existing backups if the destination changes. The text names no client of the
 * site's own servers.
 */
async function historyWarnings(
  reader: Reader,
  declared: HostBackupInputs,
  live?: HostBackupInputs,
): Promise<string[]> {
  if (live === undefined || placeOf(live) === placeOf(declared)) return [];
  const [from, to, { keeper }] = [placeOf(live), placeOf(declared), declared];
  const check = { text: CHECK_REPOSITORY, vars: { folder: folderAt(declared.repository) } };
  const there = keeper && (await reader.probe(keeper, check).catch(() => undefined));
  if (there && !there.facts["gone"]) return [];
  return [
    `the backups made so far stay in ${from}, where \`restore\`, \`rollback\` and \`status\` will no longer look. To take them along, ` +
      `copy the contents of that directory to ${to} before \`npx croft up\`; see docs/guides/backups.md#moving-the-backups`,
  ];
}

/**
 * Croft cannot write to an external server's authorized_keys, so it says when a line there has to
 * change.
 */
async function keyWarnings(
  reader: Reader,
  { access, keyOptions }: HostBackupInputs,
  live?: HostBackupInputs,
): Promise<string[]> {
  if (live === undefined || keyOptions === undefined || live.keyOptions === keyOptions) return [];
  const script = { text: PRINT_KEY_LINE, vars: { restriction: keyOptions } };
  const line = (await reader.probe(access, script)).stdout.trim();
  return line === ""
    ? []
    : [
        `${access.host}: replace its line in the backup server's authorized_keys by this one:\n${line}`,
      ];
}

/**
 * A repository that is busy or full must not keep the releases from being applied. The next preview
 * shows this step again.
 */
async function keepReserve(
  session: Session,
  { keeper, repository, reserve }: HostBackupInputs,
): Promise<void> {
  if (!reserve || !keeper || keeper.offline) return;
  await session
    .run(keeper, { text: RESERVE, vars: { repository: folderAt(repository) } })
    .catch(({ message }: Error) =>
      session.progress(`the repository has no reserve yet: ${message.trim()}`, "warning"),
    );
}

async function apply(
  session: Session,
  { access, repository, passphrase, keyOptions = "" }: HostBackupInputs,
): Promise<void> {
  await session.run(
    access,
    { text: APPLY, vars: { repository, passphrase, restriction: keyOptions } },
    { timeoutSeconds: 300 + 2 * LOCK_WAIT_SECONDS },
  );
}

async function discardCache(
  session: Session,
  { access, repository, cacheVersion }: HostBackupInputs,
): Promise<void> {
  const vars = { repository, cache_version: String(cacheVersion) };
  await session.run(access, { text: DISCARD, vars }, { timeoutSeconds: longestBackupSeconds });
}

/** Warnings about failed, outdated or missing backups. */
function warningsOf(host: string, facts: Answer["facts"]): string[] {
  const { newest, since, now, failed } = facts;
  const age = Number(now) - Number(newest ?? since);
  const why = failed === undefined ? "" : `, and the last attempt has failed: ${failed}`;
  if (age > OLD_SECONDS) {
    const days = Math.floor(age / 86400);
    return [
      newest === undefined
        ? `${host}: has no backup after ${days} days${why}`
        : `${host}: its newest backup is ${days} days old${why}`,
    ];
  }
  return failed === undefined ? [] : [`${host}: its last backup has failed: ${failed}`];
}
