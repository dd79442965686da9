import { z } from "zod";
import { type ImageReference, isTag, taggedImage } from "../inventory/image-reference";
import { chartVersionPattern } from "../inventory/published-chart";
import type { Architecture } from "../inventory/site";
import { chartVersions } from "./chart-download";
import { readCreated } from "./image-config";
import { pinnedDigest } from "./images";
import { hasVersion, isIncomparable, type Offer, offersFor, type Versioned } from "./newer";
import { type Fetch, type Logins, Registries } from "./registry";
import type { ArtifactSources } from "./resolve";
import { patientUpstream } from "./upstream";

const YEAR_MILLISECONDS = 365 * 86_400_000;

const githubReleases = z.array(z.object({ tag_name: z.string(), prerelease: z.boolean() }));

/**
 * Asks upstream what is published. Each list is fetched once, and a host that is down costs its
 * timeout only once.
 */
export class Published {
  readonly registries: Registries;
  private readonly lists = new Map<string, Promise<string[]>>();
  private readonly upstream = patientUpstream();

  private readonly send: Fetch = async (url, init) => {
    await this.upstream.reach(url);
    return fetch(url, init);
  };

  constructor(logins: Logins) {
    this.registries = new Registries(logins, this.send);
  }

  /** @throws Error if the versions cannot be listed */
  async offers(subject: Versioned): Promise<Offer[]> {
    return offersFor(subject, await this.listOf(subject));
  }

  /**
   * Whether no other version has the shape of an image's tag.
   * @throws Error if the versions cannot be listed
   */
  async isIncomparable(subject: Versioned): Promise<boolean> {
    return subject.kind === "image" && isIncomparable(subject.current, await this.listOf(subject));
  }

  /**
   * When the image with this tag was built, if that is over a year before the present one. Smaller
   * gaps are usual where several major versions are maintained. If the present image is gone or has
   * no date, the year counts from today.
   * @throws Error if the tag cannot be read
   */
  async staleSince(
    sources: ArtifactSources,
    present: ImageReference,
    tag: string,
    architectures: readonly Architecture[],
  ): Promise<Date | undefined> {
    const created = (reference: string) =>
      readCreated(this.registries, present.repository, reference, architectures);
    const built = await created(tag);
    const isStaleAt = (time = new Date()) =>
      built !== undefined && time.getTime() - built.getTime() > YEAR_MILLISECONDS;
    // For a recent image, this saves the pull of the present one.
    if (!isStaleAt()) return undefined;
    const pinned = pinnedDigest(sources, present);
    const since = await created(pinned ? `sha256:${pinned}` : present.tag).catch(() => undefined);
    return isStaleAt(since) ? built : undefined;
  }

  private async listOf(subject: Versioned): Promise<string[]> {
    if (!hasVersion(subject.current)) return [];
    const key = `${subject.kind} ${subject.source}`;
    if (!this.lists.has(key)) this.lists.set(key, this.versionsOf(subject));
    return this.lists.get(key)!;
  }

  /**
   * The digest of an image's tag, if it is no longer the pinned one.
   * @throws Error if the tag cannot be read
   */
  async movedDigest(sources: ArtifactSources, image: ImageReference): Promise<string | undefined> {
    const pinned = pinnedDigest(sources, image);
    if (pinned === undefined) return undefined;
    const digest = await this.registries.digest(taggedImage(image));
    return digest === pinned ? undefined : digest;
  }

  /** Only those that an inventory can hold, since they end up in its text and in file names. */
  private async versionsOf({ kind, source }: Versioned): Promise<string[]> {
    if (kind === "chart")
      return (await chartVersions(source, this.registries)).filter((version) =>
        chartVersionPattern.test(version),
      );
    const listed = source.startsWith("https:")
      ? this.releasesAt(source)
      : this.registries.tags(source);
    const tags = (await listed).filter(isTag);
    // The inventory has these two without the "v" of their tags.
    return kind === "containerd" || kind === "ceph"
      ? tags.flatMap((tag) => (tag.startsWith("v") ? [tag.slice(1)] : []))
      : tags;
  }

  /**
   * The tags of a project's latest hundred releases.
   * @see GitHub's REST API, "List releases" and "Rate limits for the REST API"
   */
  private async releasesAt(url: string): Promise<string[]> {
    const { host } = new URL(url);
    const response = await this.send(`${url}?per_page=100`, {
      headers: { accept: "application/vnd.github+json" },
      signal: AbortSignal.timeout(60_000),
    });
    if (response.status === 403 || response.status === 429)
      throw new Error(`${host} limits the rate of requests; try again later`);
    if (!response.ok) throw new Error(`fetching ${url}: HTTP ${response.status}`);
    const releases = githubReleases.safeParse(await response.json().catch(() => undefined)).data;
    if (releases === undefined) throw new Error(`${url} is not a list of releases`);
    return releases.filter(({ prerelease }) => !prerelease).map((release) => release.tag_name);
  }
}
