/** A new volume must not take the place of files that a container has written. */
import type { Reader } from "#provider/kind";
import { quote } from "#provider/shell-file";
import { RemoteError } from "#provider/ssh/errors";
import { rows } from "#provider/text";
import { hiddenFilesProbe } from "../../kubernetes/live/pods/unkept";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { copyCommand, type DataHosts, folderOf, type HostFolder, importFrom } from "./copy-advice";
import {
  containerKey,
  type DataVolumes,
  isPgdata,
  releasesIn,
  type StoredMount,
  storedMounts,
} from "./mounts";

type Declared = DataHosts & Pick<ReleaseDataInputs, "namespaces">;

/**
 * The volumes that containers get at paths where they had none.
 * @param installed the releases of the last run
 */
export function addedMounts(
  before: DataVolumes,
  after: DataVolumes,
  installed = releasesIn(before),
): StoredMount[] {
  const identityOf = ({ release, container, mountPath }: StoredMount) =>
    JSON.stringify([release, container, mountPath]);
  const known = new Set(storedMounts(before).map(identityOf));
  return storedMounts(after)
    .filter((mount) => !isPgdata(mount) && !("readOnly" in mount.source))
    .filter((mount) => installed.includes(mount.release) && !known.has(identityOf(mount)));
}

/**
 * Asks the workers that are on, and fails if one does not answer.
 * @returns the refusal, if there is one
 */
export async function hiddenFilesFault(
  reader: Reader,
  mount: StoredMount,
  declared: Declared,
): Promise<string | undefined> {
  const { release, container, mountPath } = mount;
  const probe = hiddenFilesProbe(declared.namespaces[release]!, container!, mountPath);
  const answers = declared.workers
    .filter(({ offline }) => offline !== true)
    .map(async (access) => {
      const { code, stdout, stderr } = await reader.probe(access, probe);
      if (code !== 0) throw new RemoteError(access.host, code, stderr);
      return { access, folder: rows(stdout)[0] ?? "" };
    });
  const found = (await Promise.all(answers)).find(({ folder }) => folder !== "");
  if (found === undefined) return undefined;
  const name = containerKey(release, container!);
  return (
    `${name} has written files to ${mountPath}, and would lose them when it starts on the new, empty volume. To keep them, ` +
    `${copyAdvice(mount, found, declared)} while nobody uses the application, and then run this again. ` +
    `To go on without them, add ${name} to \`volumes.abandon\``
  );
}

/** @param written the folder on the container's node */
function copyAdvice(mount: StoredMount, written: HostFolder, hosts: DataHosts): string {
  const { key, release, container, mountPath } = mount;
  const destination = folderOf(mount, hosts);
  const isChart = key !== containerKey(release, container!);
  if (
    destination &&
    (isChart || destination.isShared || destination.access.host === written.access.host)
  )
    return copyCommand(written, destination, mount);
  // `import` stops the release, which removes the container's files.
  const rescued = `/root/${release}-${container}${mountPath.replace(/\W+/g, "-")}`;
  const rescue = `run \`cp -aT ${quote(written.folder)} ${quote(rescued)}\` as root on ${written.access.host}`;
  if (isChart) return `${rescue}, to take them into the claim afterwards,`;
  const importing = importFrom({ ...written, folder: rescued }, mount);
  return `${rescue}, and \`${importing}\` here,`;
}
