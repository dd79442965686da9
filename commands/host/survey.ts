/** Finds out what the former and the new machines have. */
import { buildsFolder } from "../../components/addons/builds/live/places";
import { runWatched } from "../../components/data/lifecycle/watchdog";
import { layerData } from "../../components/data/recovery/layer-data";
import {
  mountCheck,
  parseUnmounted,
  unmountedFaults,
} from "../../components/data/volumes/live/mount-check";
import type { DataVolumes } from "../../components/releases/data/mounts";
import type { Host } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { Script } from "../../provider/kind";
import { rows, words } from "../../provider/text";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import type { SiteBackups } from "./backups";
import type { DataPlan, Replacement } from "./journal";
import { type Content, type Findings, chooseSources } from "./choose-sources";
import { folderScript, hostScript, originOf } from "./script";
import {
  type HostFolder,
  isConfiguredForBackup,
  isCopiedWith,
  labelOf,
  sourceOf,
  type Transfer,
} from "./transfers";
import { findUndeclared, type Undeclared } from "./undeclared";

export interface Situation {
  /** The declared data of the replaced hosts. */
  readonly transfers: readonly Transfer[];
  readonly stored: DataVolumes;
  /** The former machines that still run. */
  readonly running: readonly Host[];
  /** The releases that an interrupted command has left stopped. */
  readonly halfWritten: readonly string[];
  /** As far as the machines that run now can read them. */
  readonly backups: SiteBackups;
}

/** @param context with the site as it will be @throws UsageError */
export async function surveyData(
  situation: Situation,
  context: SiteContext,
): Promise<DataPlan & Pick<Replacement, "leftBehind">> {
  const { site, session } = context;
  const { transfers: declared, running, halfWritten, backups } = situation;
  for (const host of site.hosts) {
    const folders = declared
      .filter((transfer) => transfer.host === host.name)
      .map(({ folder }) => folder);
    const faults =
      folders.length === 0 ? [] : await unmountedFaults(session, accessOf(host), folders);
    if (faults.length > 0) throw new UsageError(faults.join("\n"));
  }
  const others = [...(await findUndeclared(situation, context)), ...ofLayers(running, context)];
  const optional = others
    .filter(({ mayBeCopied }) => mayBeCopied)
    .map(({ host, folder }): Transfer => ({ kind: "optional", host, folder }));
  const transfers = [...declared, ...optional];
  const sources = [...declared, ...others].map((folder) => ({
    ...folder,
    folder: sourceOf(folder),
  }));
  const [onNew, onFormer] = await Promise.all([
    inspect(transfers, site.hosts, context),
    inspect(sources, running, context),
  ]);
  const formerOf = (folder: HostFolder) =>
    onFormer.get(labelOf({ ...folder, folder: sourceOf(folder) }));
  const findings: Findings = {
    source(transfer) {
      const content = formerOf(transfer)?.content;
      const isHalfWritten = transfer.kind === "volume" && halfWritten.includes(transfer.release);
      return content === "files" && isHalfWritten ? "unfinished" : content;
    },
    destination: (transfer) => onNew.get(labelOf(transfer))!.content,
    fallsOnSystemDisk: (transfer) =>
      onNew.get(labelOf(transfer))!.filesystem === "/" &&
      (transfer.source !== undefined || formerOf(transfer)?.filesystem !== "/"),
    // Backups that cannot be read yet may well have some.
    hasFilesInBackup: (volume) =>
      backups.hasFiles(volume).catch(() => isConfiguredForBackup(site, volume)),
  };
  const plan = await chooseSources(transfers, findings, context);
  const copies = await withRoom(plan.copies, optional, running, context);

  const leftBehind = running.map(({ name }) => {
    const lines = [...declared, ...others]
      .filter(({ host }) => host === name)
      .flatMap((folder) => {
        const { content, leftovers } = formerOf(folder)!;
        const isCopied =
          copies.some((copy) => isCopiedWith(folder, copy)) &&
          !plan.cleared.some((cleared) => labelOf(cleared) === labelOf(folder));
        const isSystems =
          /^\/etc(\/|$)/.test(folder.folder) && plan.kept.includes(folder as Transfer);
        const isLeft = !isCopied && !isSystems && content !== "missing" && content !== "empty";
        return [
          ...(isLeft
            ? [
                `${sourceOf(folder)}: ${describe(folder)}${content === "unmounted" ? ", on a disk that is not mounted" : ""}`,
              ]
            : []),
          ...leftovers.map((path) => `${path}: what a restore or a move has set aside`),
        ];
      });
    return [name, [...new Set(lines)]] as const;
  });
  return { ...plan, copies, leftBehind: Object.fromEntries(leftBehind) };
}

function describe(folder: Transfer | Undeclared): string {
  if ("description" in folder) return folder.description;
  if (folder.kind === "volume") return `data of ${folder.release}`;
  return folder.kind === "backups" ? "the backups" : "the NFS export";
}

/**
 * A rollback needs the built images, if they fit the new machine. The files of the other layers
 * belong to users that it does not have yet.
 */
function ofLayers(running: readonly Host[], { site }: SiteContext): Undeclared[] {
  return layerData(site).flatMap(({ layer, host, folder, description }) => {
    const former = running.find(({ name }) => name === host.name);
    if (former === undefined || layer === "backups" || layer === "nfs") return [];
    const mayBeCopied =
      folder.startsWith(buildsFolder) && former.architecture === host.architecture;
    return { host: host.name, folder, description, mayBeCopied };
  });
}

/** @returns what those of the folders have that are on these machines, by their labels */
async function inspect(
  folders: readonly HostFolder[],
  hosts: readonly Host[],
  { session }: SiteContext,
) {
  const answers = hosts.flatMap((host) =>
    folders
      .filter((folder) => folder.host === host.name)
      .map(async (folder) => {
        const [{ facts, stderr }, mounts] = await Promise.all([
          session.probe(accessOf(host), folderScript("describe_folder", folder)),
          session.probe(accessOf(host), mountCheck([folder.folder])),
        ]);
        const isUnmounted = parseUnmounted(mounts.stdout).length > 0;
        if (!isUnmounted && (facts["content"] === undefined || stderr.includes("find:")))
          throw new UsageError(
            `${host.address} cannot read ${folder.folder}: ${stderr.trim()}\nRepair its disk, or unmount it, and run this again.`,
          );
        const content = isUnmounted ? "unmounted" : (facts["content"] as Content);
        const found = {
          content,
          filesystem: facts["filesystem"],
          leftovers: rows(facts["leftovers"]),
        };
        return [labelOf(folder), found] as const;
      }),
  );
  return new Map(await Promise.all(answers));
}

/**
 * @returns the copies, without the optional ones that do not fit
 * @throws UsageError if the others do not
 */
async function withRoom(
  copies: readonly HostFolder[],
  optional: readonly HostFolder[],
  running: readonly Host[],
  context: SiteContext,
): Promise<HostFolder[]> {
  const taken = new Map<string, number>();
  const tooLarge: HostFolder[] = [];
  const isOptional = (copy: HostFolder) => optional.includes(copy);
  for (const copy of copies.toSorted((a, b) => Number(isOptional(a)) - Number(isOptional(b)))) {
    const { host, folder } = copy;
    const former = running.find(({ name }) => name === host)!;
    const successor = context.site.hosts.find(({ name }) => name === host)!;
    const measure = async (machine: Host, script: Script) => {
      const { stdout } = await runWatched(
        context,
        accessOf(machine),
        `measuring ${folder}`,
        script,
      );
      return words(stdout).map(Number);
    };
    const [[needed = 0], [device, room = 0, held = 0]] = await Promise.all([
      measure(former, {
        text: hostScript('copy_mebibytes "$folder"'),
        vars: { folder: sourceOf(copy) },
      }),
      measure(successor, folderScript("measure_room", copy, { origin: originOf(copy, former) })),
    ]);
    const total = needed - held + (taken.get(`${host} ${device}`) ?? 0);
    if (total <= room) taken.set(`${host} ${device}`, total);
    else if (isOptional(copy)) tooLarge.push(copy);
    else
      throw new UsageError(
        `the new ${host} can spare ${room} MiB, but needs ${total} MiB with ${folder}; mount a larger disk there`,
      );
  }
  return copies.filter((copy) => !tooLarge.includes(copy));
}
