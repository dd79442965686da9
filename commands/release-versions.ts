/**
 * What `outdated` and `update` share: the images and charts of a stack's releases, and the words
 * for their upgrades.
 */
import { existsSync } from "node:fs";
import { loadArtifacts } from "../artifacts/load";
import type { Caveat, Offer, Versioned } from "../artifacts/newer";
import type { ArtifactSources } from "../artifacts/resolve";
import { layers } from "../components/layers";
import type { Release } from "../components/releases/schema";
import type { ImageReference } from "../inventory/image-reference";
import { type SiteFiles, textsOf } from "../inventory/load";
import { examine, siteWithoutHostKeys } from "../inventory/read";
import type { Site } from "../inventory/site";
import { didYouMean } from "../inventory/suggest";
import { UsageError } from "./command-line";

/** The image of a container, or the published chart of a release. */
export type ReleasePart = Versioned & {
  /** "wiki/db", or "wiki" if the release has nothing else. */
  readonly name: string;
  readonly release: string;
} & (
    | { readonly kind: "image"; readonly container: string; readonly image: ImageReference }
    | { readonly kind: "chart" }
  );

/**
 * A site and its lock file. It needs no host keys, no lock file and no downloaded charts yet. Paths
 * are relative to the working directory.
 */
export function loadVersions(files: SiteFiles): { site: Site; sources: ArtifactSources } {
  const site = siteWithoutHostKeys(examine(layers, { ...textsOf(files), chartAt: () => "chart" }));
  const isLocked = existsSync(site.artifacts.lock);
  return { site, sources: isLocked ? loadArtifacts(site) : { catalogue: [], lock: [] } };
}

/** None for a chart in the project, nor for a container with `build`. */
export function partsOf({ name: release, programs = [], published }: Release): ReleasePart[] {
  if (published !== undefined)
    return [
      { kind: "chart", name: release, release, source: published.url, current: published.version },
    ];
  const pulled = programs.filter(({ build }) => build === undefined);
  return pulled.map(({ name: container, image }) => ({
    kind: "image",
    name: programs.length === 1 && container === release ? release : `${release}/${container}`,
    release,
    container,
    image,
    source: image.repository,
    current: image.tag,
  }));
}

/** @param names each RELEASE or RELEASE/CONTAINER @throws UsageError */
export function partsNamed({ releases }: Site, names: readonly string[]): ReleasePart[] {
  const parts = names.flatMap((name) => {
    const [releaseName = "", container] = name.split(/\/(.*)/s);
    const release = releases.find((release) => release.name === releaseName);
    if (release === undefined) {
      const advice = /^(kubernetes|containerd|ceph)$/i.test(name)
        ? "to upgrade it, follow docs/guides/upgrading.md"
        : didYouMean(
            releaseName,
            releases.map((release) => release.name),
          );
      throw new UsageError(`the inventory has no release ${releaseName}; ${advice}`);
    }
    const all = partsOf(release);
    const built = release.programs?.find(
      (candidate) => candidate.build && candidate.name === (container ?? candidate.name),
    );
    if (built !== undefined && (container !== undefined || all.length === 0))
      throw new UsageError(
        `${name} is built from ${built.build!.context}, so there is no published version; edit that folder, and run \`npx croft up\``,
      );
    if (all.length === 0)
      throw new UsageError(
        `${releaseName} has the project's own chart ${release.chart}, so there is no published version; edit the chart or its \`values\``,
      );
    if (container === undefined) return all;
    const part = all.find((part) => part.kind === "image" && part.container === container);
    if (part !== undefined) return [part];
    const known = all.map((part) => part.name);
    throw new UsageError(
      `${releaseName} has no container ${container}; ${didYouMean(name, known)}`,
    );
  });
  return [...new Map(parts.map((part) => [part.name, part])).values()];
}

/** For one version, and for several. */
const caveats: Record<Caveat, readonly [string, string]> = {
  major: ["is a major upgrade", "are major upgrades"],
  "dump-and-restore": ["needs a dump and restore", "need a dump and restore"],
  "other-variant": ["is another variant", "are other variants"],
  "newer-croft": ["needs a newer Croft", "need a newer Croft"],
};

/** ["17.6, 17.7", "18.1 needs a dump and restore"] */
export function describeOffers(offers: readonly Offer[]): string[] {
  return [...new Set(offers.map(({ caveat }) => caveat))].map((caveat) => {
    const versions = offers
      .filter((offer) => offer.caveat === caveat)
      .map(({ version }) => version);
    if (caveat === undefined) return versions.join(", ");
    return `${versions.join(" and ")} ${caveats[caveat][versions.length === 1 ? 0 : 1]}`;
  });
}

/** "postgres" */
export function shortName({ kind, source }: Versioned): string {
  return kind === "image" || kind === "chart" ? source.slice(source.lastIndexOf("/") + 1) : "";
}

/** Only on a terminal, so that a scheduled run prints nothing but its result. */
export function showProgress(line: string): void {
  if (process.stderr.isTTY) process.stderr.write(`${line}\n`);
}
