import type { ArtifactSources } from "../../artifacts/resolve";
import { missingBuilds } from "../../components/addons/builds/missing";
import { planReleaseBackups } from "../../components/data/backups/plan-releases";
import { hasStalled, runWatched } from "../../components/data/lifecycle/watchdog";
import { chosen } from "../../components/data/recovery/archives";
import { isHostPath, openBackup, select } from "../../components/data/recovery/contents";
import { type Destination, destinationsOf } from "../../components/data/recovery/destinations";
import { releaseNamed } from "../../components/data/recovery/release-named";
import {
  backupsOfRelease,
  type RepositoryChoice,
} from "../../components/data/recovery/repositories";
import { type Restored, unpack } from "../../components/data/recovery/restore";
import { withLease } from "../../components/data/recovery/with-lease";
import { sharedStorage } from "../../components/data/volumes/live/folders";
import { volumesDirectory } from "../../components/data/volumes/plan";
import { applyAll } from "../../components/kubernetes/live/api/api";
import { fieldsOf } from "../../components/kubernetes/live/api/fields";
import { SshApi } from "../../components/kubernetes/live/api/ssh";
import { renderContextOf } from "../../components/releases/artifacts";
import { imageFaults } from "../../components/releases/containers/images";
import { lastLogLines } from "../../components/releases/diagnosis/logs";
import { newestRevision } from "../../components/releases/live/record";
import { renderContainers } from "../../components/releases/render";
import type { Release } from "../../components/releases/schema";
import { mentionsIn, pullSecretOf } from "../../components/releases/secrets/secrets";
import { versionsIn } from "../../components/releases/upgrade/record";
import {
  describeVersions,
  imagesOf,
  type Versions,
} from "../../components/releases/upgrade/versions";
import { shown } from "../../inventory/one-line";
import { withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { RemoteError } from "../../provider/ssh/errors";
import { UsageError } from "../command-line";
import { buildOnly } from "../engine/selectors";
import type { SiteContext } from "../site";
import { planCopy, refusalOf, scratchNamespace } from "./plan";
import { type Copy, renderCopy } from "./render";
import { askCopy, awaitPods, connectPods, drillScript, podsOf, runChecks } from "./steps";
import { convertCopy } from "./postgres";

export interface DrillArgs extends RepositoryChoice {
  readonly stack: string;
  readonly release: string;
  /** Prefix of the backup's time, as listed. @default absent: the newest */
  readonly at?: string;
}

/**
 * Starts a release, as the inventory declares it, on a copy of its backup.
 * @returns whether the copy works @throws UsageError before anything is copied
 */
export async function drill(
  args: DrillArgs,
  sources: ArtifactSources,
  context: SiteContext,
): Promise<boolean> {
  const { site, session } = context;
  const release = releaseNamed(site, args.release);
  const { name } = release;
  const refusal =
    refusalOf(release) ?? imageFaults({ ...site, releases: [release] }, sources)[0]?.reason;
  if (refusal !== undefined) throw new UsageError(refusal);
  const images = imagesOf(renderContainers(release.programs!, renderContextOf(site, sources)));
  const [missing] = await missingBuilds(session, site, sources, name, images);
  if (missing !== undefined)
    throw new UsageError(
      `${missing}, and a drill builds nothing; build it first with \`${buildOnly(name, args.stack)}\`, which leaves ${name} alone`,
    );
  // It stops nothing, but a backup renames and prunes archives, and a second drill would remove the
  // copy.
  return withLease({ name: "drill", stack: args.stack }, release, context, (_, leasedContext) =>
    drillBackup(args, release, sources, leasedContext),
  );
}

async function drillBackup(
  args: DrillArgs,
  release: Release,
  sources: ArtifactSources,
  context: SiteContext,
): Promise<boolean> {
  const { site, session, say } = context;
  const { name } = release;
  const namespace = scratchNamespace(name);
  const archives = await backupsOfRelease(release, args, context);
  if (archives.length === 0)
    throw new UsageError(
      `${name} has no backup yet; make one with \`${command("backup", `--release ${name} --stack ${args.stack}`)}\``,
    );
  const backup = chosen(name, archives, args.at);
  const cluster = await SshApi.through(session, withRole(site, "control-plane").map(accessOf));
  const original = await readOriginal(cluster, release, sources, context);
  const places = await destinationsOf(release, backup.by.host, args.stack, context);

  const noteHost = accessOf((planReleaseBackups(site)?.by ?? backup.by).host);
  const note = (step: string, text = "") =>
    session.run(noteHost, { text: drillScript(step), vars: { release: name, text } });
  const { changes } = original;
  const what = changes.length === 0 ? "with its present versions" : `with ${changes.join(", ")}`;
  say(`A copy of ${name} starts on the backup of ${backup.time}, ${what}.`);
  await removeCopy(cluster, name, places, context);
  if (await cluster.get(`/api/v1/namespaces/${namespace}`))
    throw new UsageError(
      `the drill needs the namespace ${namespace}, which is in use; move what it has elsewhere, and delete it`,
    );

  await note("note_copy");
  let failure: string | undefined;
  let isUnpacked = false;
  try {
    const opened = await openBackup(backup, context);
    for (const line of opened.description) say(`  ${line}`);
    const kept = opened.volumes.map((volume) => volume.name);
    const restored: Restored[] = [];
    for (const place of places.filter((destination) => kept.includes(destination.name)))
      restored.push({
        ...(await select(opened, place.name, context)),
        ...place,
        namespace,
        isNew: true,
      });
    if (kept.length > 0 && opened.volumes.every(isHostPath))
      throw new UsageError(
        `a drill restores no \`path\`, and ${name} has no other volume; \`${command("restore", `--release ${name} ${kept[0]} --to FOLDER`)}\` tries its backup`,
      );
    if (restored.length === 0)
      throw new UsageError(
        `${name} has none of the volumes of that backup (${kept.join(", ")}); make a new one`,
      );
    const unpacked = await unpack(restored, context);
    const damaged = unpacked.flatMap((volume) =>
      (volume.damaged ?? []).map((path) => volume.name + path),
    );
    const incomplete = unpacked.find(({ unreadable }) => unreadable !== undefined);
    isUnpacked = damaged.length === 0 && incomplete === undefined;
    failure = isUnpacked
      ? await tryCopy(
          cluster,
          release,
          restored,
          { ...original, sources, recorded: opened.versions },
          context,
        )
      : incomplete
        ? `the backup of ${incomplete.name} is incomplete`
        : `the backup cannot be unpacked: the repository has damaged data in ${shown(damaged[0]!)}`;
  } catch (error) {
    if (isUnpacked || hasStalled(error) || !(error instanceof RemoteError)) throw error;
    // Borg reports damaged data with a stack trace.
    const [, damage] = /\bborg\.\S+Error: (.*)/m.exec(error.message) ?? [];
    failure = `the backup cannot be unpacked: ${damage ?? error.message.trim()}`;
  } finally {
    say("Removing the copy.");
    await removeCopy(cluster, name, places, context);
    await note("note_removal");
  }

  if (failure === undefined) await note("note_success", backup.time);
  // With new versions, a failure need not be the backup's.
  else if (changes.length === 0 || !isUnpacked) await note("note_failure", failure);
  say(`${name}: the drill has ${failure === undefined ? "passed" : `failed: ${failure}`}`);
  return failure === undefined;
}

/**
 * What the copy takes from the installed release, so that a drill needs no passphrase.
 * @throws UsageError
 */
async function readOriginal(
  cluster: SshApi,
  release: Release,
  sources: ArtifactSources,
  { site }: SiteContext,
) {
  const { name, namespace } = release;
  const newest = await newestRevision(cluster, { release: name, namespace });
  if (newest === undefined)
    throw new UsageError(`${name} is not installed; run \`npx croft up\` first`);
  const values = renderContainers(release.programs!, renderContextOf(site, sources));
  const secrets = fieldsOf(newest.config?.["secrets"]) as Readonly<Record<string, string>>;
  const unknown = mentionsIn(values["texts"]).filter((secret) => !(secret in secrets));
  if (unknown.length > 0)
    throw new UsageError(
      `a copy gets its secrets from the running ${name}, which does not use ${unknown.join(", ")} yet; ` +
        "apply that edit with `npx croft up` first, without the new images",
    );
  const path = `/api/v1/namespaces/${namespace}/secrets/${pullSecretOf(name)}`;
  const logins = await cluster.get<{ data: Copy["logins"] }>(path);
  const changes = describeVersions(versionsIn(newest), imagesOf(values));
  return { secrets, logins: logins?.data, changes };
}

/** @returns why the copy does not work; undefined if it does */
async function tryCopy(
  cluster: SshApi,
  release: Release,
  restored: readonly Destination[],
  {
    secrets,
    logins,
    sources,
    recorded,
  }: Pick<Copy, "secrets" | "logins"> & { sources: ArtifactSources; recorded: Versions },
  context: SiteContext,
): Promise<string | undefined> {
  const { site, say } = context;
  const namespace = scratchNamespace(release.name);
  const folders = new Map(
    restored.map(({ name, location, directory }) => {
      // The host that exports shared storage has it at another path than the pods' nodes.
      const onNodes = location === sharedStorage ? volumesDirectory(site) : directory;
      return [name, `${onNodes}/${namespace}/${name}/restoring/data`];
    }),
  );
  const { copy, notes } = planCopy(site, release, folders);
  say(`Starting the copy in the namespace ${namespace}.`);
  for (const line of notes) say(`  ${line}`);
  const renderContext = renderContextOf({ ...site, releases: [copy] }, sources);
  const values = renderContainers(copy.programs!, renderContext);
  const { shell } = renderContext;
  const objects = renderCopy({
    release: release.name,
    namespace,
    values,
    secrets,
    logins,
    shell,
    folders: [...folders.values()],
  });
  const pods = objects.filter((object) => fieldsOf(object)["kind"] === "Pod");
  await applyAll(
    cluster,
    objects.filter((object) => !pods.includes(object)),
  );
  try {
    await convertCopy(cluster, release, values, recorded, context);
  } catch (error) {
    return (error as Error).message;
  }
  await applyAll(cluster, pods);
  const masked = Object.values(secrets);
  const failure =
    (await connectPods(cluster, copy)) ??
    (await awaitPods(cluster, copy, pods, masked, context)) ??
    (await askCopy(cluster, copy, context)) ??
    (await runChecks(cluster, copy, masked, context));
  if (failure !== undefined)
    for (const line of await lastLogLines(cluster, await podsOf(cluster, copy), masked))
      say(`  ${line}`);
  return failure;
}

/** Also what an interrupted drill has left. */
async function removeCopy(
  { session, access }: SshApi,
  release: string,
  places: readonly Destination[],
  context: SiteContext,
) {
  await session.run(access, { text: drillScript("remove_namespace"), vars: { release } });
  const distinct = new Map(
    places.map((destination) => [`${destination.host.name}:${destination.directory}`, destination]),
  );
  for (const { host, directory } of distinct.values()) {
    const vars = { directory, namespace: scratchNamespace(release) };
    await runWatched(context, accessOf(host), "removing the copy", {
      text: drillScript("remove_data"),
      vars,
    });
  }
}
