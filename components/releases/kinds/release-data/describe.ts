import type { Change, Description } from "#provider/description";
import { sameValue } from "#provider/grpc/detailed-diff";
import {
  dataFolderOf,
  isWholeNamespace,
  placeOf,
  type StoredMount,
  storedMounts,
} from "../../data/mounts";
import type { ReleaseDataInputs } from "./resource";

/** One resource tracks the volumes of all releases. It changes no data. */
export function describeData({ op, inputs, live }: Change<ReleaseDataInputs>): Description[] {
  const before = namedMounts(live);
  const after = op === "delete" ? [] : namedMounts(inputs);
  const added = after.filter((mount) => !before.some((old) => isSameMount(old, mount)));
  const removed = before.filter((old) => !after.some((mount) => isSameMount(old, mount)));
  const describeRemoval = (mount: StoredMount) => {
    const place = placeOf(mount.source);
    const isStillUsed = after.some(({ source }) => placeOf(source) === place);
    // These include `volumes.erase`.
    const mayBeErased = op === "update" && inputs.abandoned.includes(place);
    return isStillUsed || mayBeErased
      ? describeMount("unmount", mount)
      : describeKept(mount, live!);
  };
  const verb = op === "update" ? "change" : "track";
  return [
    { verb, object: "the volumes and secrets of the releases", isMinor: true },
    ...added.map((mount) => describeMount("mount", mount)),
    ...removed.map(describeRemoval),
  ];
}

const namedMounts = (inputs: ReleaseDataInputs | undefined) =>
  storedMounts(inputs?.volumes ?? {}).filter(({ source }) => !isWholeNamespace(placeOf(source)));

/** Whichever of the release's containers has it. */
const isSameMount = (mount: StoredMount, other: StoredMount) =>
  mount.release === other.release &&
  mount.mountPath === other.mountPath &&
  sameValue(mount.source, other.source);

function describeMount(verb: string, { release, mountPath, source }: StoredMount): Description {
  const subject = { release };
  if ("path" in source) return { subject, verb, object: `the folder ${source.path}` };
  return {
    subject,
    verb,
    object: `the volume ${mountPath}${source.host ? ` on ${source.host}` : ""}`,
  };
}

function describeKept(
  { release, mountPath, source }: StoredMount,
  { directory }: ReleaseDataInputs,
): Description {
  const { host, folder } = dataFolderOf(source, directory);
  const where = host === undefined ? folder : `${host}:${folder}`;
  return { subject: { release }, verb: "keep", object: `the data of ${mountPath} in ${where}` };
}
