import { isRead, lockedImage } from "#artifacts/images";
import type { ArtifactSources } from "#artifacts/resolve";
import { taggedImage } from "#inventory/image-reference";
import { type Architecture, type Host, type Site, withRole } from "#inventory/site";
import { command } from "#inventory/suggest";
import type { ComponentFault } from "../../common/refuse";
import type { Release } from "../schema";
import { allowAdvice, allows } from "../schema/allowances";
import { type Container, isWithin } from "./containers";

/**
 * Whether a host can run a container's image. It is assumed to, if the lock file has only the
 * image's digest.
 */
export function canRun(
  sources: ArtifactSources,
  { architecture }: Host,
  { image }: Pick<Container, "image">,
): boolean {
  const rows = lockedImage(sources, image);
  return !rows.some(isRead) || rows.some((row) => row.architecture === architecture);
}

/**
 * The workers that the scheduler may choose for the pod of these containers, whatever their images
 * are.
 */
export function candidatesFor(site: Site, members: readonly Container[]): readonly Host[] {
  const workers = withRole(site, "worker");
  const named = workers.filter(({ name }) => members.some(({ host }) => host === name));
  const untainted = workers.filter(({ taints }) => !taints.some((taint) => /:No\w+$/.test(taint)));
  return [named, untainted, workers].find(({ length }) => length > 0) ?? [];
}

/** Those of the hosts that can run the images of all these containers. */
export const runnersAmong = (
  hosts: readonly Host[],
  sources: ArtifactSources,
  members: readonly Container[],
) => hosts.filter((host) => members.every((container) => canRun(sources, host, container)));

/**
 * The architecture that a pod must be kept to; undefined if every worker that may get it can run
 * it.
 */
export function onlyArchitecture(
  site: Site,
  sources: ArtifactSources,
  members: readonly Container[],
): Architecture | undefined {
  const candidates = candidatesFor(site, members);
  const runners = runnersAmong(candidates, sources, members);
  return runners.length === candidates.length ? undefined : runners[0]?.architecture;
}

/**
 * Upstream's digest is that of an index, the same for all architectures. A mirror's lock file may
 * have only the site's.
 */
export function digestOf(
  site: Site,
  sources: ArtifactSources,
  container: Container,
): string | undefined {
  const { image, host } = container;
  if (image.sha256 !== undefined) return image.sha256;
  const workers = withRole(site, "worker").filter(({ name }) => name === (host ?? name));
  const rows = lockedImage(sources, image);
  const [runner] = runnersAmong(workers, sources, [container]);
  return rows.find((row) => row.architecture === (runner ?? row).architecture)?.sha256;
}

const podsOf = ({ programs = [] }: Release) =>
  programs
    .filter(({ name, pod }) => name === pod)
    .map(({ name }) => programs.filter(({ pod }) => pod === name));

/** Images whose digest is neither written nor locked, and pods that no worker can run. */
export function imageFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  return site.releases.flatMap((release) =>
    [
      ...(release.programs ?? [])
        .filter(
          (container) =>
            container.build === undefined && digestOf(site, sources, container) === undefined,
        )
        .map(
          ({ image }) =>
            `${taggedImage(image)} has no digest in the lock file; add it with "${command("lock")}"`,
        ),
      ...podsOf(release).flatMap((members) => architectureReason(site, sources, members) ?? []),
    ].map((reason) => ({ path: `releases.${release.name}`, reason })),
  );
}

function architectureReason(
  site: Site,
  sources: ArtifactSources,
  members: readonly Container[],
): string | undefined {
  const candidates = candidatesFor(site, members);
  if (runnersAmong(candidates, sources, members).length > 0) return undefined;
  const missing = members
    .filter((container) => candidates.some((host) => !canRun(sources, host, container)))
    .map(({ image }) => {
      const only = lockedImage(sources, image)[0]!.architecture;
      return `${taggedImage(image)} is built only for ${only}`;
    });
  const nodes = candidates.map(({ name, architecture }) => `${name} (${architecture})`);
  const [other] = runnersAmong(withRole(site, "worker"), sources, members);
  const advice =
    other === undefined
      ? `choose an image or a tag that is built for ${candidates[0]!.architecture}`
      : `write \`host: ${other.name}\` for ${members[0]!.pod}`;
  return `${[...new Set(missing)].join(", and ")}, so the pod cannot run on ${nodes.join(" or ")}; ${advice}`;
}

/**
 * One sentence for each VOLUME of an image that is not a mount path of its container. A volume at a
 * parent folder does not cover it: containerd mounts a temporary folder at each VOLUME unless the
 * pod mounts exactly that path.
 * @see containerd, `volumeMounts` in the CRI server's container_create.go
 */
export function imageWarnings(site: Site, sources: ArtifactSources): string[] {
  return site.releases
    .filter((release) => !allows(release, "writes-outside-volumes"))
    .flatMap(({ name: release, programs = [] }) =>
      programs.flatMap(({ name, image, volumes, tmpfs, runBefore }) => {
        // An init container mostly has the image of its main container, and none of its data.
        if (runBefore !== undefined) return [];
        const mounted = volumes.map(({ mountPath }) => mountPath);
        const declared = new Set(lockedImage(sources, image).flatMap((row) => row.volumes ?? []));
        return [...declared]
          .filter((path) => !mounted.includes(path) && !(path in tmpfs))
          .map((path) => {
            const near = volumes.find(
              ({ mountPath }) => isWithin(mountPath, path) || isWithin(path, mountPath),
            );
            const hint = near
              ? ` The volume at ${near.mountPath} does not cover it, so check where this version keeps its data.`
              : "";
            return (
              `releases.${release}: ${taggedImage(image)} declares the VOLUME ${path}, and ${name} has no volume at that ` +
              `path, so what it writes there is lost with its pod.${hint} Add \`${path}: 1Gi\` to its \`volumes\`, or to its ` +
              `\`tmpfs\` for a cache. ${allowAdvice(release, "writes-outside-volumes")}.`
            );
          });
      }),
    );
}
