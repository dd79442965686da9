import { command } from "#inventory/suggest";
import type { HostAccess } from "#provider/access";
import type { UnkeptSearch } from "../../kubernetes/live/pods/unkept";
import type { ReadPaths } from "../data/host-folders";

/** A route of a release, and the Service that answers it. */
export interface WebAppBackend {
  /** "wiki.home.internal" */
  readonly hostname: string;
  readonly path: string;
  readonly service: string;
  readonly port: number;
  /**
   * The backend of a chart's own Ingress need not speak plain HTTP.
   * @default absent: it is that of a `page`
   */
  readonly isOfIngress?: true;
  /** With `healthcheck: none`, its answer fails no run. @default absent: it does */
  readonly isUnchecked?: true;
}

/** A node that may need the images of a release. */
export interface ImageNode {
  readonly access: HostAccess;
  readonly architecture: string;
  /** If so, it runs only the pods that name it as their `host`. */
  readonly isTainted: boolean;
}

/** Where a server of PostgreSQL looks for its data. */
export interface DatabasePlace {
  readonly container: string;
  readonly major: number;
  /** The host and the folder of its volume. */
  readonly access: HostAccess;
  readonly folder: string;
  readonly mountPath: string;
  /** Its PGDATA in the volume; false if that is outside. */
  readonly pgdata: string | false;
  /** The PGDATA of all the site's servers, as folders of that host. */
  readonly taken: readonly string[];
}

/** What happens around a change of a release's versions. */
export interface UpgradePlan {
  /** The stack's name, for advice. */
  readonly stack: string;
  /** The host that backs the release up first; false if none does. */
  readonly backupHost: HostAccess | false;
  /**
   * Why that would fail: "nas, which has the backups, is declared offline".
   * @default absent: no reason is known
   */
  readonly backupObstacle?: string;
  /** As in its Release. */
  readonly hasImpliedNamespace?: true;
  /** Whether to warn of an upgrade without a backup, if the release has volumes. */
  readonly warns: boolean;
  /** Its writable `path` volumes, which a rollback does not restore. */
  readonly paths: readonly string[];
  /** Those that its backup has. @default absent: none */
  readonly savedPaths?: readonly string[];
  /** The volumes and paths with data that its backup lacks. @default absent: none */
  readonly unsaved?: readonly string[];
  /** For the check of data outside volumes. @default absent: the release allows their loss */
  readonly unkept?: {
    /** The pods that may lose them, as in `volumes.abandon`. */
    readonly abandoned: readonly string[];
    readonly covered: NonNullable<UnkeptSearch["covered"]>;
  };
  /** Its read-only `path` volumes. @default absent: none */
  readonly readPaths?: readonly ReadPaths[];
  /** @default absent: none */
  readonly databases?: readonly DatabasePlace[];
  /** They are asked before and after. */
  readonly webApps: readonly WebAppBackend[];
  /**
   * The control planes. Empty if there is no backup, web app or PostgreSQL, and so nothing to
   * record.
   */
  readonly members: readonly HostAccess[];
  /** The hosts that ask the web apps. */
  readonly workers: readonly HostAccess[];
  /** They may run its pods, and pull the new images first. */
  readonly nodes: readonly ImageNode[];
}

/** The command that applies one release. */
export const upCommand = (release: string, { stack }: UpgradePlan) =>
  command("up", `${release} --stack ${stack}`);

/** The last sentence of the error of a failed upgrade. */
export function rollbackAdvice(release: string, { stack, backupHost }: UpgradePlan): string {
  return backupHost
    ? `To go back to the previous version and its data, run \`${command("rollback", `${release} --stack ${stack}`)}\``
    : `No backup of ${release} was made first. To go back, write the previous version into the inventory, and run \`npx croft up\``;
}
