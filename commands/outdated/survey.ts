import { catalogue } from "../../artifacts/catalogue";
import type { Offer, Versioned } from "../../artifacts/newer";
import type { Published } from "../../artifacts/published";
import type { ArtifactSources } from "../../artifacts/resolve";
import { withCause } from "../../artifacts/upstream";
import { type ImageReference, parseImage } from "../../inventory/image-reference";
import type { Site } from "../../inventory/site";

export interface Subject extends Versioned {
  /** "wiki/db", "kubernetes.version" */
  readonly name: string;
  readonly image?: ImageReference;
}

/** An entry of `--json`. */
export interface Finding extends Versioned {
  readonly name: string;
  /** In ascending order. */
  readonly newer: readonly Offer[];
  /** "sha256:...", which the tag names now. @default absent: it has not moved */
  readonly movedTo?: string;
  /** Set if no other version has a tag of its shape. @default absent: it can be compared */
  readonly incomparable?: true;
  /** Why the finding is incomplete. @default absent: it is complete */
  readonly error?: string;
}

const containerdReleases = "https://api.github.com/repos/containerd/containerd/releases";

/** Kubernetes, containerd and Ceph, if the site has them, named after their fields. */
export function platformOf({
  kubernetes,
  storage,
}: Pick<Site, "kubernetes" | "storage">): Subject[] {
  const imageOf = (name: string) =>
    parseImage(catalogue().find((row) => row.name === name)!.source)!.repository;
  const stated = [
    ["kubernetes.containerd", "containerd", containerdReleases, kubernetes?.containerd],
    ["kubernetes.version", "kubernetes", imageOf("kube-apiserver"), kubernetes?.version],
    ["storage.version", "ceph", imageOf("ceph"), storage?.version],
  ] as const;
  return stated.flatMap(([name, kind, source, current]) =>
    current === undefined ? [] : [{ name, kind, source, current }],
  );
}

/**
 * One finding for each subject, in their order. Hosts are asked in parallel, so that a slow one
 * delays no other, and each gets one request at a time, to stay below its rate limit.
 */
export function survey(
  subjects: readonly Subject[],
  sources: ArtifactSources,
  published: Published,
  progress: (line: string) => void,
): Promise<Finding[]> {
  const queues = new Map<string, Promise<unknown>>();
  return Promise.all(
    subjects.map((subject) => {
      const host = subject.source.replace(/^\w+:\/\//, "").split("/")[0]!;
      const finding = (queues.get(host) ?? Promise.resolve()).then(() => {
        progress(`asking ${host} about ${subject.name}`);
        return findingOf(subject, sources, published);
      });
      queues.set(host, finding);
      return finding;
    }),
  );
}

async function findingOf(
  subject: Subject,
  sources: ArtifactSources,
  published: Published,
): Promise<Finding> {
  const { name, kind, source, current, image } = subject;
  let finding: Finding = { name, kind, source, current, newer: [] };
  try {
    finding = { ...finding, newer: await published.offers(subject) };
    if (await published.isIncomparable(subject)) finding = { ...finding, incomparable: true };
    const digest = image && (await published.movedDigest(sources, image));
    return { ...finding, ...(digest && { movedTo: `sha256:${digest}` }) };
  } catch (error) {
    return { ...finding, error: withCause(error as Error) };
  }
}
