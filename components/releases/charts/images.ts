import { lockedImage } from "#artifacts/images";
import type { ArtifactSources } from "#artifacts/resolve";
import { type ImageReference, parseImage, taggedImage } from "#inventory/image-reference";
import { type Host, type Site, withRole } from "#inventory/site";
import { candidatesFor, canRun } from "../containers/images";
import type { Release } from "../schema";
import type { ChartImage } from "./rendering";
import { secretPlaceholder } from "./prerender";

/**
 * As containerd reads it, so a missing tag is `latest`. Undefined for anything else, such as a
 * webhook's placeholder.
 */
export function parseChartImage(written: string): ImageReference | undefined {
  const image = written.replace(/^index\.docker\.io\//, "docker.io/");
  return parseImage(image) ?? parseImage(image.replace(/(@|$)/, ":latest$1"));
}

type Parsed = ChartImage & { readonly reference: ImageReference };

export function chartImages({ rendering }: Release): Parsed[] {
  return (rendering?.facts?.images ?? []).flatMap((image) => {
    const reference = !image.image.includes(secretPlaceholder) && parseChartImage(image.image);
    return reference ? { ...image, reference } : [];
  });
}

/**
 * The workers that its `nodeSelector` admits, as far as the inventory has their labels. Affinities
 * are not evaluated.
 */
function nodesOf(site: Site, { nodeSelector }: ChartImage): readonly Host[] {
  const matches = ({ name, architecture, labels }: Host) => {
    const all: Record<string, string> = {
      ...labels,
      "kubernetes.io/hostname": name,
      "kubernetes.io/arch": architecture,
      "kubernetes.io/os": "linux",
    };
    return Object.entries(nodeSelector).every(([key, value]) => all[key] === value);
  };
  const untainted = candidatesFor(site, []).filter(matches);
  return untainted.length > 0 ? untainted : withRole(site, "worker").filter(matches);
}

const runnersOf = (site: Site, sources: ArtifactSources, image: Parsed) =>
  nodesOf(site, image).filter((host) => canRun(sources, host, { image: image.reference }));

/** Croft's own unpublished image has no digest that holds for all sites. */
const isUnpublished = ({ catalogue }: ArtifactSources, { reference }: Parsed) =>
  catalogue.some(({ source, unpublished }) => unpublished && source === taggedImage(reference));

/**
 * The locked references, by the chart's own. A mirror may have a digest for each architecture, and
 * then none fits a mixed site.
 */
export function pinsOf(
  site: Site,
  sources: ArtifactSources,
  release: Release,
): Record<string, string> {
  const architectures: string[] = withRole(site, "worker").map(({ architecture }) => architecture);
  const entries = chartImages(release).flatMap((image) => {
    if (!image.isPinnable || image.reference.sha256 !== undefined || isUnpublished(sources, image))
      return [];
    const rows = lockedImage(sources, image.reference).filter(({ architecture }) =>
      architectures.includes(architecture),
    );
    const [digest, other] = new Set(rows.map(({ sha256 }) => sha256));
    return digest === undefined || other !== undefined
      ? []
      : [[image.image, `${taggedImage(image.reference)}@sha256:${digest}`] as const];
  });
  return Object.fromEntries(entries.sort());
}

/** The images that `lock` has not read. */
export function unlockedImages(sources: ArtifactSources, release: Release): string[] {
  const unlocked = chartImages(release).filter(
    (image) =>
      image.reference.sha256 === undefined &&
      !isUnpublished(sources, image) &&
      lockedImage(sources, image.reference).length === 0,
  );
  return [...new Set(unlocked.map(({ reference }) => taggedImage(reference)))];
}

/** The images that an upgrade needs, each with the names of the workers that may run it. */
export function pullsOf(
  site: Site,
  sources: ArtifactSources,
  release: Release,
): Record<string, string[]> {
  const pins = pinsOf(site, sources, release);
  const pulls: Record<string, string[]> = {};
  for (const upgraded of chartImages(release).filter(({ runsInUpgrade }) => runsInUpgrade)) {
    const { sha256 } = upgraded.reference;
    const image =
      (upgraded.isPinnable && pins[upgraded.image]) ||
      taggedImage(upgraded.reference) + (sha256 ? `@sha256:${sha256}` : "");
    pulls[image] = [
      ...new Set([
        ...(pulls[image] ?? []),
        ...runnersOf(site, sources, upgraded).map(({ name }) => name),
      ]),
    ];
  }
  return pulls;
}

/** The images that some of their possible workers cannot run. It is a fault if none can. */
export function architectureProblems(
  site: Site,
  sources: ArtifactSources,
  release: Release,
): { isFault: boolean; text: string }[] {
  return chartImages(release).flatMap((image) => {
    const runners = runnersOf(site, sources, image);
    const others = nodesOf(site, image).filter((host) => !runners.includes(host));
    if (others[0] === undefined) return [];
    const { architecture } = others[0];
    const advice = runners[0]
      ? `set its pod's \`nodeSelector\` to \`kubernetes.io/arch: ${runners[0].architecture}\``
      : `choose an image or a tag that is built for ${architecture}`;
    const text = `${taggedImage(image.reference)} is not built for ${architecture}, so it cannot run on ${others.map(({ name }) => name).join(" or ")}; ${advice}`;
    return { isFault: runners.length === 0, text };
  });
}
