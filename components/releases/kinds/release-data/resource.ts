import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { Backing } from "#components/data/volumes/live/folders";
import type { AcceptedLoss } from "#components/kubernetes/live/pods/unkept";
import type { ImpliedNamespaces } from "#components/migrations/default-namespace";
import type { AwaitedFolder } from "../../data/host-folders";
import type { DataVolumes, SecretDigests } from "../../data/mounts";

export interface ReleaseDataInputs {
  readonly volumes: DataVolumes;
  /** The folder behind each mount, also of the containers of charts. An older state lacks it. */
  readonly mounts: DataVolumes;
  /** For the pods of a worker that leaves. */
  readonly acceptedLosses: readonly AcceptedLoss[];
  /** Secret, since the digest of a weak password gives it away. */
  readonly secrets: SecretDigests;
  /** The digests of the generated secrets that data may depend on, by full name. Secret too. */
  readonly generated: Readonly<Record<string, string>>;
  /** Declared sizes of the claims, by "NAMESPACE/NAME", for advice. */
  readonly sizes: Readonly<Record<string, string>>;
  /** The namespace of each release, in which its running containers are found. */
  readonly namespaces: Readonly<Record<string, string>>;
  readonly impliedNamespaces: ImpliedNamespaces;
  /**
   * Claims and paths whose data may be left behind, and containers, as "RELEASE/CONTAINER", whose
   * files a new volume may hide.
   */
  readonly abandoned: readonly string[];
  /** The directory of all claims but the local ones, and the hosts that have it. */
  readonly directory: string;
  readonly volumeHosts: readonly HostAccess[];
  /** Where to look for signs of data if that directory is missing. @default absent: nowhere */
  readonly backing?: Backing;
  /** Folders that pods wait for, and the workers to check them on. */
  readonly awaited: readonly AwaitedFolder[];
  readonly workers: readonly HostAccess[];
  /** The workers' names, so that it is a change when one leaves. */
  readonly localHosts: readonly string[];
  /** The stack's name, for advice. */
  readonly stack: string;
}

/**
 * Remembers which volumes and secrets the releases' containers have. It refuses a change that would
 * leave a volume's data behind or hide a container's files, and a new seed of generated secrets. It
 * warns of another changed secret and of a disk that is not mounted. It changes no data on any
 * host.
 */
export class ReleaseData extends kindResource<ReleaseDataInputs>("croft:releases:ReleaseData") {}
