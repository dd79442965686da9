/**
 * Finds out which versions releases have run and can run, and writes the chosen ones into the
 * inventory.
 */
import { tagsOn } from "../../components/addons/builds/live/registry";
import { buildersOf, planImages } from "../../components/addons/builds/plan";
import { releaseNamed } from "../../components/data/recovery/release-named";
import { SshApi } from "../../components/kubernetes/live/api/ssh";
import type { Release } from "../../components/releases/schema";
import { progressOf, removeRecord, writeRecord } from "../../components/releases/upgrade/record";
import { sameVersions, type Versions } from "../../components/releases/upgrade/versions";
import { parseImage } from "../../inventory/image-reference";
import { type Host, withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { planVersions } from "../rollback/plan";
import { restoredLayouts } from "../rollback/postgres";
import { projectVersions } from "../rollback/versions";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { resourcesIn } from "../stack-state";
import type { StoredRelease, VersionSources } from "./choose-versions";
import type { Replacement } from "./journal";
import { replacesCluster } from "./plan";

type Context = CommandContext & SiteContext;

/** The machine that has now what a builder's registry will have. */
export type RegistryOf = (builder: Host) => Host;

/** By name. @param state as exported */
export function storedReleases(state: string): Map<string, StoredRelease> {
  return new Map(
    resourcesIn(state)
      .filter(({ type }) => type.endsWith(":ReleaseObjects"))
      .map(({ inputs = {}, modified = "" }) => [
        String(inputs["release"]),
        {
          versions: inputs["versions"] as Versions | undefined,
          changedAt: Date.parse(modified) || Infinity,
        },
      ]),
  );
}

/** The containers of a release whose builds, by container, no new machine could get. */
export async function lostBuilds(
  release: string,
  tags: Readonly<Record<string, string | undefined>>,
  registryOf: RegistryOf,
  { site, session }: SiteContext,
): Promise<string[]> {
  const lost = new Set<string>();
  for (const plan of planImages(site).filter((image) => image.release === release)) {
    const { name } = plan.container;
    if (tags[name] === undefined) continue;
    for (const builder of buildersOf(site, [plan]).filter(({ state }) => state === "present")) {
      const found = await tagsOn(session, accessOf(registryOf(builder)), `${release}/${name}`);
      if (!found.includes(tags[name])) lost.add(name);
    }
  }
  return [...lost];
}

/** @param context with the site as it will be */
export function versionSources(
  stack: string,
  state: string,
  registryOf: RegistryOf,
  context: Context,
): VersionSources {
  const project = projectVersions(stack, { ...context, say: () => undefined });
  return {
    stored: storedReleases(state),
    declared: project.declared,
    async obstacle(release, versions, recorded) {
      const declared = project.declared(release);
      const tags = Object.entries(versions)
        .filter(([container, image]) => image !== declared[container])
        .map(([container, image]) => [container, parseImage(image)?.tag] as const);
      const lost = await lostBuilds(release.name, Object.fromEntries(tags), registryOf, context);
      if (lost.length > 0)
        return `the builds of ${lost.join(", ")} are lost. To build them again, put back the files of that time, and run this again`;
      const unreadable = (image: string) => {
        throw new Error(`${image} cannot be read in its registry`);
      };
      return project.prepare(release, versions, recorded, unreadable).then(
        () => undefined,
        ({ message }: Error) => message,
      );
    },
  };
}

/**
 * After the restore, since PostgreSQL's settings follow from where its data are. It changes nothing
 * a second time.
 */
export async function writeChosenVersions(
  { versions: chosen = {} }: Replacement,
  stack: string,
  context: Context,
): Promise<void> {
  const project = projectVersions(stack, context);
  for (const [name, recorded] of Object.entries(chosen)) {
    const release = releaseNamed(context.site, name);
    const declared = project.declared(release);
    const versions = planVersions(release, recorded, declared)!;
    if (sameVersions(versions, declared)) continue;
    const write = await project.prepare(release, versions, recorded);
    const written = write(await restoredLayouts(release, declared, versions, context));
    context.say(`Wrote the versions of the data of ${name} to ${written.join(" and ")}.`);
  }
}

/**
 * The releases whose restored data may be older than the versions that a surviving cluster has
 * installed.
 */
async function revertedReleases(replacement: Replacement, stack: string, context: Context) {
  const { site, session } = context;
  const { formers, installed, choices = [] } = replacement;
  if (replacesCluster(site, formers)) return [];
  const project = projectVersions(stack, context);
  const reverted = choices.flatMap(({ release: name, archive }) => {
    const release = releaseNamed(site, name);
    const versions = project.declared(release);
    const isReverted =
      archive !== undefined && name in installed && !sameVersions(installed[name]!, versions);
    return isReverted
      ? { named: { release: name, namespace: release.namespace }, versions, archive }
      : [];
  });
  if (reverted.length === 0) return [];
  const cluster = await SshApi.through(session, withRole(site, "control-plane").map(accessOf));
  return reverted.map((release) => ({ ...release, cluster }));
}

/**
 * As a rollback does, so that `pulumi up` takes the change of versions for no upgrade of the
 * restored data.
 */
export async function recordRestored(replacement: Replacement, stack: string, context: Context) {
  for (const { cluster, named, versions, archive } of await revertedReleases(
    replacement,
    stack,
    context,
  )) {
    const { images } = await progressOf(cluster, named);
    await writeRecord(cluster, named, { from: versions, images, answered: [], restored: archive });
  }
}

export async function removeRecords(replacement: Replacement, stack: string, context: Context) {
  for (const { cluster, named } of await revertedReleases(replacement, stack, context))
    await removeRecord(cluster, named);
}

/** The `pin` of each of a release's builds, by container. */
export const pinsOf = ({ programs = [] }: Release) =>
  Object.fromEntries(programs.map(({ name, build }) => [name, build?.pin]));
