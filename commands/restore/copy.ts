import {
  bucketConstants,
  type BucketFolder,
  isKey,
  renderRclone,
  restoredFolder,
} from "../../components/data/backups/live/bucket";
import { backupConstants } from "../../components/data/backups/live/places";
import { type CopyPlan, planCopy } from "../../components/data/backups/plan-copy";
import { size } from "../../components/common/units";
import { chosen, lastOf, TIMEOUT_SECONDS } from "../../components/data/recovery/archives";
import { folderConstants } from "../../components/data/volumes/live/folders";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { rows } from "../../provider/text";
import { UsageError } from "../command-line";
import { agreed, type Dialogue } from "../run";
import type { SiteContext } from "../site";
import type { ListedState, StateSource } from "./saved-state";

const script = shellScripts(__dirname, "copy.sh", {
  ...backupConstants,
  ...bucketConstants,
  ...folderConstants,
});

const PROGRESS_SECONDS = 30;

/** Reaches the host that copies the backups, and finds out what it has. @throws UsageError */
async function openCopy(stack: string, { site, session }: SiteContext) {
  const plan = planCopy(site);
  if (plan === undefined)
    throw new UsageError(
      `${stack} has no copy in a bucket: its inventory has no \`backups.copyTo\``,
    );
  const restored = restoredFolder(plan.folder);
  const run = (step: string, vars = {}, stdin = "") =>
    session.run(
      accessOf(plan.host),
      { text: script(step), vars: { restored, ...vars } },
      { timeoutSeconds: TIMEOUT_SECONDS, stdin, plainStdin: true },
    );
  const { facts } = await run("survey_fetched");
  const fetched = (host: string) => facts[`fetched:${host}`];
  const hasAny = Object.keys(facts).some((name) => name.startsWith("fetched:"));
  return { plan, restored, run, fetched, hasAny, isSetUp: facts["missing"] === undefined };
}

/** The complete copies in the bucket, oldest first. @throws UsageError */
export async function listCopies(stack: string, context: SiteContext): Promise<Copy[]> {
  const { plan, run, isSetUp } = await openCopy(stack, context);
  if (!isSetUp)
    throw new UsageError(
      `${plan.host.name} has no keys for the bucket yet; run \`npx croft up\` first`,
    );
  const copies = parseCopies((await run("list_bucket")).stdout);
  return copies.filter(({ host }) => /^[a-z0-9][a-z0-9-]*$/.test(host));
}

/**
 * Downloads a copy of each host's repository to a folder beside the present ones.
 * @throws UsageError
 */
export async function fetchCopy(
  { stack, at, yes }: { readonly stack: string; readonly at?: string; readonly yes: boolean },
  context: SiteContext,
): Promise<boolean> {
  const { say } = context;
  const all = await listCopies(stack, context);
  const plan = planCopy(context.site)!;
  // Throws with the times that there are.
  chosen("the bucket", [...new Map(all.map((copy) => [copy.time, copy])).values()], at);
  const wanted = chooseCopies(plan, all, at);
  describeChoice(plan, all, at, say);
  const restored = restoredFolder(plan.folder);
  say(`They are downloaded to ${plan.host.name}:${restored}, and replace earlier downloads there.`);
  if (!yes && !(await agreed(context, "download them"))) return false;
  await downloadCopies(stack, wanted, context);
  say(`\`${command("restore", `--from-copy --stack ${stack}`)}\` lists the backups in the copy.`);
  return true;
}

/** Skips those that it has already, and continues an interrupted download. */
export async function downloadCopies(
  stack: string,
  copies: readonly Copy[],
  context: SiteContext,
): Promise<void> {
  const { plan, restored, run, fetched } = await openCopy(stack, context);
  for (const copy of copies.filter(({ host, name }) => fetched(host) !== name)) {
    const { host, series, name, files, bytes } = copy;
    const partial = `${restored}/_${name}`;
    const vars = { host, series, name, partial, mebibytes: String(Math.ceil(bytes / 2 ** 20)) };
    context.say(`Downloading the copy of ${host}.`);
    const timer = setInterval(
      () => void report(plan, copy, partial, context),
      PROGRESS_SECONDS * 1000,
    );
    await run("fetch_copy", vars, `${files.join("\n")}\n`).finally(() => clearInterval(timer));
  }
}

async function report({ host }: CopyPlan, copy: Copy, partial: string, context: SiteContext) {
  const measure = { text: 'du -sb "$partial" | cut -f 1', vars: { partial } };
  const answer = await context.session.probe(accessOf(host), measure).catch(() => undefined);
  const bytes = Number(answer?.stdout);
  if (bytes > 0)
    context.say(bytes < copy.bytes ? `  ${size(bytes)} of ${size(copy.bytes)}` : "  verifying it");
}

/**
 * A former control plane has backups of releases. Its copy comes last, since it may have an older
 * passphrase.
 */
const ownersOf = ({ sources }: CopyPlan, all: readonly Copy[]) => [
  ...new Set([...sources.map(({ name }) => name), ...all.map(({ host }) => host)]),
];

/** The newest copy of each host whose time starts with `at`. */
export const chooseCopies = (plan: CopyPlan, all: readonly Copy[], at?: string): Copy[] =>
  ownersOf(plan, all).flatMap(
    (name) =>
      lastOf(
        all.filter(({ host }) => host === name),
        at,
      ) ?? [],
  );

/**
 * A rebuilt site may have copied its new, nearly empty repositories already, so it names the
 * others.
 */
function describeChoice(
  plan: CopyPlan,
  all: readonly Copy[],
  at: string | undefined,
  say: SiteContext["say"],
): void {
  for (const name of ownersOf(plan, all)) {
    const own = all.filter(({ host }) => host === name);
    const copy = lastOf(own, at);
    if (copy === undefined) say(`${name}: no copy${at === undefined ? "" : ` of ${at}`}`);
    else say(`${name}: the copy of ${copy.time} UTC, ${size(copy.bytes)}`);
    for (const { series, time, bytes } of new Map(own.map((copy) => [copy.series, copy])).values())
      if (series !== copy?.series)
        say(`  --at "${time}" takes the last copy of another repository of it, ${size(bytes)}`);
  }
}

/**
 * The same context, in which the downloaded copies are the site's repositories. @throws UsageError
 */
export async function withFetchedCopy(stack: string, context: SiteContext): Promise<SiteContext> {
  const { restored, hasAny } = await openCopy(stack, context);
  if (!hasAny)
    throw new UsageError(
      `the copy has not been downloaded; run \`${command("restore", `--fetch-copy --stack ${stack}`)}\` first`,
    );
  const backups = context.site.backups!;
  const to = { ...backups.to, folder: restored };
  return { ...context, site: { ...context.site, backups: { ...backups, to } } };
}

/**
 * The backups of the state in the bucket. The host needs nothing but Borg and rclone.
 * @throws UsageError
 */
export async function openCopiedStates(stack: string, context: SiteContext): Promise<StateSource> {
  const { plan, run, isSetUp } = await openCopy(stack, context);
  const secrets = isSetUp
    ? { config_with_keys: "", passphrase: "" }
    : await askForKeys(plan.host.name, plan.bucket, context);
  const { stdout } = await run("list_copied_states", secrets);
  const states = parseCopiedStates(
    stdout,
    async (archive) => (await run("fetch_copied_state", { ...secrets, archive })).stdout,
  );
  return { states, backupPassphrase: secrets.passphrase };
}

/** Oldest first. @param listing the names of their files in the bucket */
export const parseCopiedStates = (
  listing: string,
  download: (archive: string) => Promise<string>,
): ListedState[] =>
  rows(listing)
    .filter((file) => /^state@[\d:T-]+\.tar$/.test(file))
    .sort()
    .map((file) => file.replace(/\.tar$/, ""))
    .map((name) => ({
      name,
      time: name.replace(/.*@/, "").replace("T", " "),
      place: "the bucket",
      download: () => download(name),
    }));

/** @param reader who lacks them @returns the variables of `open_bucket_on_fresh_host` */
export async function askForKeys(reader: string, bucket: BucketFolder, { askSecretly }: Dialogue) {
  if (askSecretly === undefined)
    throw new UsageError(`${reader} has no keys for the bucket; run this in a terminal`);
  const keyId = (await askSecretly("Key ID of the bucket: ")).trim();
  const secretKey = (await askSecretly("Secret key of the bucket: ")).trim();
  if (![keyId, secretKey].every(isKey))
    throw new UsageError("a key is empty, or has blanks or quotes; run this again");
  const passphrase = await askSecretly("Passphrase of the backups: ");
  return { config_with_keys: renderRclone(bucket, { keyId, secretKey }), passphrase };
}

/** One complete copy of a host's repository in the bucket. */
interface Copy {
  readonly host: string;
  /** Its folder below the site's: "nas/2026-12-01-a1b2c3d4". Several copies share it. */
  readonly series: string;
  /** In UTC: "2026-12-01 06:00:00". */
  readonly time: string;
  /** Unique in the bucket, and valid as a file name. */
  readonly name: string;
  /** Paths in its folder. */
  readonly files: readonly string[];
  readonly bytes: number;
}

/**
 * @param listing "PATH;BYTES" for each file in the site's folder
 * @returns oldest first
 */
export function parseCopies(listing: string): Copy[] {
  const all = rows(listing).flatMap((row) => {
    const [, series, path = "", bytes] = /^([^/]+\/[\w-]+)\/(.+);(\d+)$/.exec(row) ?? [];
    return series === undefined ? [] : { series, path, bytes: Number(bytes) };
  });
  const copies = all.flatMap(({ series, path }): Copy[] => {
    const [, day, clock = "", last] = /^copies\/([\d-]+)T([\d.]+)Z-(\d+)$/.exec(path) ?? [];
    if (day === undefined) return [];
    // Later segments belong to later copies, of which the last may be incomplete.
    const isPart = (file: string) =>
      ["config", "README"].includes(file) ||
      Number(/^data\/\d+\/(\d+)$/.exec(file)?.[1]) <= Number(last);
    const own = all.filter((copy) => copy.series === series && isPart(copy.path));
    return [
      {
        host: series.split("/")[0]!,
        series,
        time: `${day} ${clock.replaceAll(".", ":")}`,
        name: `${series.replace("/", "_")}_${last}`,
        files: own.map((copy) => copy.path),
        bytes: own.reduce((sum, { bytes }) => sum + bytes, 0),
      },
    ];
  });
  return copies.sort((a, b) => a.time.localeCompare(b.time));
}
