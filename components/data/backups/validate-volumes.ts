import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { ownValue } from "#inventory/source";
import { suggest } from "#inventory/suggest";
import { claimName } from "../../releases/containers/containers";
import { type DraftContainer, draftContainers, found } from "../../releases/validate/drafts";
import { isSystemPath } from "../volumes/backup-modes";
import { databaseAt } from "../volumes/database-folders";

/** A volume as one container mounts it. */
interface Mount {
  /** The volume's name, or its `path`. */
  readonly key: string;
  readonly mountPath: string;
  /** Whether it is backed up by default. */
  readonly isData: boolean;
}

const isPath = (key: string) => key.startsWith("/");

const modesOf = ({ inventory }: Draft, release: string) =>
  inventory.backups?.releases?.[release]?.volumes ?? {};

/** Only the cluster knows all claims of a chart, so the backup checks their names. */
export function chartVolumeFindings(draft: Draft, release: string): Finding[] {
  return Object.keys(modesOf(draft, release)).flatMap((key) =>
    found(
      ["backups", "releases", release, "volumes", key],
      key.includes("/") &&
        !isPath(key) &&
        "has a slash, but the volumes of a chart go by the names of their claims; rename it to a name from `npx croft kubectl -- get pvc -A`, like data",
    ),
  );
}

/**
 * The backup of a release from images names only volumes that it has, copies no database live, and
 * is not empty.
 */
export function volumeFindings(
  draft: Draft,
  release: string,
  containers: readonly DraftContainer[],
): Finding[] {
  // What the schema has refused may be the volume that is meant.
  if (
    containers.some(({ path }) => draft.isRefused(path) || draft.hasRefused([...path, "volumes"]))
  )
    return [];
  const path = ["backups", "releases", release];
  const modes = modesOf(draft, release);
  const mounts = containers.flatMap(mountsOf);
  const everyMount = draftContainers(draft).flatMap(mountsOf);
  const keys = [...new Set(mounts.map(({ key }) => key))];
  if (keys.length === 0) return found(path, "has no volume to back up; remove this");

  const findings = Object.entries(modes).flatMap(([key, mode]) =>
    found(
      [...path, "volumes", key],
      keys.includes(key)
        ? mode === "live" && databaseFault(key, isPath(key) ? everyMount : mounts)
        : unknownFault(release, key, mounts),
    ),
  );
  const isCopied = ({ key, isData }: Mount) =>
    (ownValue(modes, key) ?? (isData ? "paused" : "none")) !== "none";
  if (findings.length > 0 || draft.hasRefused(path) || mounts.some(isCopied)) return findings;
  // That is how an owner answers the refusal of a large `path`.
  if (keys.every(isPath) && Object.keys(modes).length > 0) return [];
  return found(
    path,
    Object.keys(modes).length === 0
      ? `has only paths of the system or that it does not write to, which are backed up only if they are named; write { volumes: { ${shown(keys[0]!)}: paused } }`
      : "leaves out every volume, so its backups would be empty; remove this, and give the release `allow: [no-backup]`",
  );
}

function databaseFault(key: string, mounts: readonly Mount[]): string | undefined {
  const { mountPath } =
    mounts.find((mount) => mount.key === key && databaseAt(mount.mountPath)) ?? {};
  return (
    mountPath &&
    `is mounted at ${shown(mountPath)}, where ${databaseAt(mountPath)} keeps its data, and a copy of a running database may not start; write paused`
  );
}

function unknownFault(release: string, key: string, mounts: readonly Mount[]): string {
  const mounted = mounts.find(({ mountPath }) => mountPath === key);
  if (mounted !== undefined)
    return `is a path in a container, but a volume goes by its name or its \`path\` on the host; rename it to ${shown(mounted.key)}`;
  const keys = [...new Set(mounts.map((mount) => mount.key))];
  const meant = suggest(key, keys);
  const rest = meant
    ? `; did you mean ${shown(meant)}?`
    : `, only ${keys.map(shown).join(", ")}; rename it to one of these, like ${shown(keys[0]!)}`;
  return `${release} has no volume ${shown(key)}${rest}`;
}

function mountsOf({ name, config }: DraftContainer): Mount[] {
  return Object.entries(config.volumes ?? {}).map(([mountPath, volume]) => {
    const written = typeof volume === "object" ? (volume.path ?? volume.name) : undefined;
    const key = written ?? claimName(name, mountPath);
    const isReadOnly = typeof volume === "object" && volume.readOnly === true;
    return { key, mountPath, isData: !isPath(key) || (!isReadOnly && !isSystemPath(key)) };
  });
}
