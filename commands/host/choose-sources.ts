/**
 * Decides what becomes of each folder, by what the machines have in it. It asks about every doubt,
 * and changes nothing.
 */
import { planCopy } from "../../components/data/backups/plan-copy";
import { diskDirectoryName } from "../../components/data/volumes/live/local-disk";
import { isWritten, volumeNamed } from "../../components/data/volumes/model";
import type { Site } from "../../inventory/site";
import { isWithin } from "../../inventory/validate/mounts";
import { UsageError } from "../command-line";
import type { Dialogue } from "../run";
import type { DataPlan } from "./journal";
import { confirm } from "../questions";
import { type HostVolume, isCopiedWith, labelOf, sourceOf, type Transfer } from "./transfers";

/**
 * What a folder has. `unfinished` is what an interrupted copy, restore, move or import has left.
 */
export type Content = "missing" | "empty" | "file" | "files" | "unmounted" | "unfinished";

/** What the machines and the backups have. */
export interface Findings {
  /** Undefined if the former machine does not run. */
  source(transfer: Transfer): Content | undefined;
  destination(transfer: Transfer): Content;
  /**
   * Whether the new machine would have it on its root filesystem, and the former one does not, or
   * is dead.
   */
  fallsOnSystemDisk(transfer: Transfer): boolean;
  hasFilesInBackup(volume: HostVolume): Promise<boolean>;
}

/**
 * `keep` is what the new machine has already. `restore` gives an empty folder if there is no
 * backup. `skip` leaves it alone.
 */
type Verdict = "copy" | "keep" | "restore" | "empty" | "skip";

type Context = Dialogue & { readonly site: Site };

const unchanged = "Nothing was changed.";

/** @throws UsageError if the owner wants to correct something first, or cannot be asked */
export async function chooseSources(
  transfers: readonly Transfer[],
  findings: Findings,
  context: Context,
): Promise<DataPlan> {
  await confirmSystemDisks(transfers, findings, context);
  const verdicts = new Map<string, Verdict>();
  const copies: Transfer[] = [];
  // Outer folders come first, and the backups before all that do not contain them.
  const depthOf = ({ kind, folder }: Transfer) =>
    kind === "backups" && !transfers.some((outer) => folder.startsWith(`${outer.folder}/`))
      ? 0
      : folder.length;
  for (const transfer of transfers.toSorted((a, b) => depthOf(a) - depthOf(b))) {
    if (verdicts.has(labelOf(transfer))) continue;
    const isInCopy = copies.some((outer) => isCopiedWith(transfer, outer));
    const isSetAside = transfers.some(
      (outer) =>
        ["copy", "restore", "empty"].includes(verdicts.get(labelOf(outer)) ?? "") &&
        outer.host === transfer.host &&
        isWithin(transfer.folder, outer.folder),
    );
    const destination = isSetAside ? "missing" : findings.destination(transfer);
    const verdict = await chooseSource(transfer, destination, findings, context);
    verdicts.set(labelOf(transfer), verdict);
    if (verdict !== "copy" || isInCopy) continue;
    if (findings.source(transfer) === "file")
      throw new UsageError(
        `${labelOf(transfer)} is a single file; copy it to the new machine yourself, and run this again`,
      );
    copies.push(transfer);
  }
  const judged = (...wanted: Verdict[]) =>
    transfers.filter((transfer) => wanted.includes(verdicts.get(labelOf(transfer))!));
  const volumes = transfers.filter((transfer) => transfer.kind === "volume");
  const missing = judged("restore", "empty");
  const isStopped = (volume: Transfer) =>
    !judged("keep").includes(volume) || findings.source(volume) !== undefined;
  return {
    copies,
    kept: judged("keep"),
    cleared: missing,
    lost: volumes
      .filter((volume) => missing.includes(volume))
      .map((volume) =>
        judged("empty").includes(volume) ? { ...volume, startsEmpty: true } : volume,
      ),
    releases: [...new Set(volumes.filter(isStopped).map(({ release }) => release))],
    fromCopy:
      missing.some(({ kind }) => kind === "backups") && planCopy(context.site) !== undefined,
  };
}

const hasData = (content: Content | undefined) => content === "files" || content === "file";

async function chooseSource(
  transfer: Transfer,
  destination: Content,
  findings: Findings,
  context: Context,
): Promise<Verdict> {
  const source = findings.source(transfer);
  if (transfer.kind === "optional") {
    const isFree = !hasData(destination) && destination !== "unmounted";
    const hasDisk = diskOf(transfer) === undefined || !findings.fallsOnSystemDisk(transfer);
    return source === "files" && isFree && hasDisk ? "copy" : "skip";
  }
  if (hasData(destination) && (await confirmKeeping(transfer, source, context))) return "keep";
  if (source === "files" || source === "file") return "copy";
  if (transfer.kind === "backups") await confirmEmptyRepositories(transfer, source, context);
  if (source === undefined || transfer.kind === "backups") return "restore";

  const isInBackup = transfer.kind === "volume" && (await findings.hasFilesInBackup(transfer));
  if (source === "empty" && !isInBackup) return "copy";
  // A claim that has been in use has a folder, unless its disk is missing.
  const isExpected = transfer.claim !== undefined && !("isNew" in transfer);
  if (source === "missing" && !isInBackup && !isExpected) return "skip";
  let situation = describeDoubtfulSource(transfer, source, isInBackup);
  if (isInBackup) {
    if (await confirm(context, situation, "Restore it from its backup?")) return "restore";
    situation = "The other choice is an empty folder.";
  }
  if (await confirm(context, situation, "Start it empty?")) return "empty";
  throw new UsageError(unchanged);
}

const states = {
  missing: "does not exist",
  empty: "is empty",
  unmounted: "is not mounted",
  unfinished: "is half written",
};

function describeDoubtfulSource(
  transfer: Transfer,
  source: keyof typeof states,
  isInBackup: boolean,
) {
  const owner = transfer.kind === "volume" ? `of ${transfer.release}` : "of the NFS export";
  const advice =
    source === "unfinished"
      ? "To copy it, first finish the restore, move or import that was interrupted, and run this again."
      : "If its disk works, mount it on either machine, and run this again.";
  return (
    `The folder ${sourceOf(transfer)} ${owner} ${states[source]} on the former ${transfer.host}, and ` +
    `${isInBackup ? "its backup has files" : "no backup has files of it"}. ${advice}`
  );
}

/** Whether the files stay that the new machine has there. */
async function confirmKeeping(
  transfer: Transfer,
  source: Content | undefined,
  context: Context,
): Promise<boolean> {
  if (transfer.kind !== "volume") {
    const situation = `Both machines have files in ${transfer.folder}. Unless you keep those of the new one, they are set aside.`;
    return source !== "files" || confirm(context, situation, "Keep them?");
  }
  const { release, name } = transfer;
  const volume = volumeNamed(context.site, { name: release }, name);
  // The new operating system has brought it along.
  if (volume && !isWritten(volume) && /^\/etc(\/|$)/.test(name)) return true;
  const former =
    source === undefined || source === "files" || source === "file"
      ? ""
      : ` On the former machine, the folder ${states[source]}.`;
  const otherwise = hasData(source)
    ? "those of the former machine"
    : "those of the backup, if there is one";
  return confirm(
    context,
    `The new machine has data of ${release} already, in ${labelOf(transfer)}.${former} Unless you keep them, they are set aside for ${otherwise}.`,
    `Start ${release} on these data?`,
  );
}

/** @throws UsageError unless the owner agrees */
export async function confirmEmptyRepositories(
  repositories: Transfer,
  source: Content | undefined,
  context: Context,
): Promise<void> {
  const advice =
    source === "unmounted"
      ? "The former machine has not mounted their disk. If that works, mount it on either machine"
      : "If their disk has survived, mount it there, list it in /etc/fstab";
  const situation =
    `${labelOf(repositories)} has no backups. ${advice}, and run this again. Otherwise ` +
    (planCopy(context.site)
      ? "the copy in the bucket has the earlier backups."
      : "all earlier backups are lost.");
  if (!(await confirm(context, situation, "Go on with empty repositories?")))
    throw new UsageError(unchanged);
}

/** The `disk` of a volume. */
const diskOf = ({ folder }: Transfer) =>
  new RegExp(`^(.*)/${diskDirectoryName}/`).exec(folder)?.[1];

/** Without an entry in /etc/fstab, a disk that is not connected looks like any empty folder. */
async function confirmSystemDisks(
  transfers: readonly Transfer[],
  findings: Findings,
  context: Context,
): Promise<void> {
  const doubtful = transfers
    .filter((transfer) => transfer.kind === "volume" && diskOf(transfer) !== undefined)
    .filter((transfer) => findings.fallsOnSystemDisk(transfer))
    .filter((transfer) => !hasData(findings.destination(transfer)));
  for (const disk of new Set(doubtful.map((transfer) => `${transfer.host}:${diskOf(transfer)}`))) {
    const situation =
      `${disk} is the \`disk\` of volumes, but on the new machine it is a folder of the system disk. If there is such a disk, ` +
      "mount it, list it in /etc/fstab, and run this again.";
    if (!(await confirm(context, situation, "Put these volumes on the system disk?")))
      throw new UsageError(unchanged);
  }
}
