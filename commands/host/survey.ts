/** Finds out what the former and the new machines have, and asks about data that both have. */
import { planCopy } from "../../components/backups/plan-copy";
import { runWatched } from "../../components/lifecycle/watchdog";
import { sharedFilesOf } from "../../components/shared-files";
import { unmountedFaults } from "../../components/volumes/live/mount-check";
import type { Host } from "../../inventory/site";
import { isWithin } from "../../inventory/validate/mounts";
import { accessOf } from "../../provider/access";
import { words } from "../../provider/text";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import type { Replacement } from "./journal";
import { backupFolderOf, type HostFolder, hostVolumesOf, labelOf } from "./plan";
import { decides } from "./questions";
import { hostScript } from "./script";

export type DataPlan = Pick<Replacement, "copies" | "lost" | "releases" | "fromCopy">;

/** @param running the former machines that still run @param context with the site as it will be @throws UsageError */
export async function surveyData(
  names: readonly string[],
  running: readonly Host[],
  context: SiteContext,
): Promise<DataPlan> {
  const { site, session } = context;
  const isReplaced = ({ host }: HostFolder) => names.includes(host);
  const volumes = site.releases
    .flatMap((release) => hostVolumesOf(site, release))
    .filter(isReplaced);
  const repositories = [backupFolderOf(site) ?? []].flat().filter(isReplaced);
  const exported = sharedFilesOf(site)
    .flatMap(({ origin }) => (origin ? { host: origin.host.name, folder: origin.directory } : []))
    .filter(isReplaced);
  const all = [
    ...new Map(
      [...volumes, ...repositories, ...exported].map((one) => [labelOf(one), one]),
    ).values(),
  ];
  for (const host of site.hosts.filter(({ name }) => names.includes(name))) {
    const faults = await unmountedFaults(
      session,
      accessOf(host),
      all.filter((one) => one.host === host.name).map(({ folder }) => folder),
    );
    if (faults.length > 0) throw new UsageError(faults.join("\n"));
  }
  const [onNew, onFormer] = await Promise.all([
    contentsOf(all, site.hosts, context),
    contentsOf(all, running, context),
  ]);
  const hasFiles = (one: HostFolder) => onNew(one).startsWith("file");

  const kept = new Set<string>();
  for (const one of [...repositories, ...exported].filter(hasFiles)) {
    const situation = `Both machines have files in ${one.folder}. Unless you keep those of the new one, they are overwritten.`;
    if (onFormer(one) !== "files" || (await decides(context, situation, "Keep them?")))
      kept.add(labelOf(one));
  }
  for (const release of new Set(volumes.filter(hasFiles).map((one) => one.release))) {
    const own = volumes.filter((one) => one.release === release && hasFiles(one));
    const otherwise = own.some(onFormer)
      ? "overwritten with those of the former machine"
      : "set aside for those of the backup, if there is one";
    const situation = `The new machine has data of ${release} already, in ${own.map(labelOf).join(", ")}. Unless you keep them, they are ${otherwise}.`;
    if (await decides(context, situation, `Start ${release} on these data?`))
      for (const one of own) kept.add(labelOf(one));
  }
  const isOpen = (one: HostFolder) => !kept.has(labelOf(one));
  const file = all.find((one) => isOpen(one) && onFormer(one) === "file");
  if (file !== undefined)
    throw new UsageError(
      `${labelOf(file)} is a single file; copy it to the new machine yourself, and run this again`,
    );
  const copied = all.filter((one) => isOpen(one) && onFormer(one));
  const copies = copied.filter(
    (one) =>
      !copied.some(
        (outer) => outer !== one && outer.host === one.host && isWithin(one.folder, outer.folder),
      ),
  );
  await requireRoom(copies, running, context);

  const isLost = (one: HostFolder) => isOpen(one) && !onFormer(one);
  const [missing] = repositories.filter(isLost);
  const hasCopy = planCopy(site) !== undefined;
  if (missing !== undefined) {
    const situation =
      `${labelOf(missing)} has no backups. If their disk has survived, mount it there, list it in /etc/fstab, and run this again. Otherwise ` +
      (hasCopy
        ? "the copy in the bucket has the earlier backups."
        : "all earlier backups are lost.");
    if (!(await decides(context, situation, "Go on with empty repositories?")))
      throw new UsageError("Nothing was changed.");
  }
  const releases = volumes
    .filter((one) => isOpen(one) || onFormer(one))
    .map(({ release }) => release);
  return {
    copies,
    lost: volumes.filter(isLost),
    releases: [...new Set(releases)],
    fromCopy: missing !== undefined && hasCopy,
  };
}

/** @returns what `describe_folder` says of each folder; nothing for one of another host */
async function contentsOf(
  folders: readonly HostFolder[],
  hosts: readonly Host[],
  { session }: SiteContext,
) {
  const answers = folders.map(async (one) => {
    const host = hosts.find(({ name }) => name === one.host);
    const script = { text: hostScript("describe_folder"), vars: { folder: one.folder } };
    return [
      labelOf(one),
      host ? (await session.probe(accessOf(host), script)).stdout.trim() : "",
    ] as const;
  });
  const contents = new Map(await Promise.all(answers));
  return (one: HostFolder) => contents.get(labelOf(one))!;
}

async function requireRoom(
  copies: readonly HostFolder[],
  running: readonly Host[],
  context: SiteContext,
): Promise<void> {
  const taken = new Map<string, number>();
  for (const { host, folder } of copies) {
    const measure = async (hosts: readonly Host[], step: string) => {
      const access = accessOf(hosts.find(({ name }) => name === host)!);
      return words(
        (
          await runWatched(context, access, `measuring ${folder}`, {
            text: hostScript(step),
            vars: { folder },
          })
        ).stdout,
      ).map(Number);
    };
    const [[needed = 0], [device, room = 0]] = await Promise.all([
      measure(running, 'copy_mebibytes "$folder"'),
      measure(context.site.hosts, "measure_room"),
    ]);
    const total = needed + (taken.get(`${host} ${device}`) ?? 0);
    taken.set(`${host} ${device}`, total);
    if (total > room)
      throw new UsageError(
        `the new ${host} can spare ${room} MiB, but needs ${total} MiB with ${folder}; mount a larger disk there`,
      );
  }
}
