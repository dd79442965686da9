/** A new volume must not take the place of files that the running container has written. */
import { posix } from "node:path";
import { command } from "../../../inventory/suggest";
import type { HostAccess } from "../../../provider/access";
import type { Reader } from "../../../provider/kind";
import { quote, shellScripts } from "../../../provider/shell-file";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { dataFolderOf, type DataVolumes, type StoredMount, storedMounts } from "./mounts";

const FIND_HIDDEN = shellScripts(__dirname, "../live/written.sh")("find_hidden");

type Declared = Pick<ReleaseDataInputs, "directory" | "namespaces" | "workers">;

/** The volumes that containers get at paths where they had none. */
export const addedMounts = (before: DataVolumes, after: DataVolumes): StoredMount[] =>
  storedMounts(after).filter(
    ({ key, container, mountPath }) =>
      container !== undefined && key in before && !(mountPath in before[key]!),
  );

/** Asks the workers that are on, and fails if one does not answer. @returns the refusal, if there is one */
export async function hiddenFilesFault(
  reader: Reader,
  mount: StoredMount,
  { directory, namespaces, workers }: Declared,
): Promise<string | undefined> {
  const { key, release, container, mountPath, source } = mount;
  const destination = dataFolderOf(source, directory);
  const vars = {
    namespace: namespaces[release]!,
    container: container!,
    mount_path: mountPath,
    destination: "path" in source ? source.path : "",
  };
  const answers = workers
    .filter(({ offline }) => offline !== true)
    .map(async (access) => {
      const { stdout } = await reader.probe(access, { text: FIND_HIDDEN, vars });
      return { access, folder: stdout.trim() };
    });
  const found = (await Promise.all(answers)).find(({ folder }) => folder !== "");
  if (found === undefined) return undefined;
  return (
    `${key} has written files to ${mountPath}, and would lose them when it starts on the new, empty volume. To keep them, ` +
    `${copyAdvice(mount, found.access, found.folder, destination)} while nobody uses the application, and then run this again. ` +
    `To go on without them, add ${key} to \`volumes.abandon\``
  );
}

/** @param written the folder on the container's node */
function copyAdvice(
  { key, mountPath, source }: StoredMount,
  { host, user, address }: HostAccess,
  written: string,
  destination: ReturnType<typeof dataFolderOf>,
): string {
  const copyTo = (folder: string) => `cp -aT ${quote(written)} ${quote(folder)}`;
  if ((destination.host ?? host) === host) {
    const create = "claim" in source ? "install -d -m 0700" : "mkdir -p";
    const parent = quote(posix.dirname(destination.folder));
    return `run \`${create} ${parent} && ${copyTo(destination.folder)}\` as root on ${host}`;
  }
  // `import` stops the release, which removes the container's files.
  const rescued = `/root/${key.replace("/", "-")}${mountPath.replace(/\W+/g, "-")}`;
  const importIt = command(
    "import",
    `--data ${user}@${address}:${rescued} ${quote(`${key}:${mountPath}`)}`,
  );
  return `run \`${copyTo(rescued)}\` as root on ${host}, and \`${importIt}\` here,`;
}
