import type { HostAccess } from "../access";
import type { InputFault, Session } from "../kind";
import { shellScripts } from "../shell-file";
import { sha256 } from "../text";
import type { FileSpec } from "./read";
import { onRemoval } from "./on-removal";

const script = shellScripts(__dirname, "files.sh", { ON_REMOVAL: onRemoval.folder });
const WRITE = script("write_file");
const REMOVE = script("remove_file");

/**
 * Writes one file atomically; missing parent folders are created with 0755 root:root.
 * @param checker shell text that must exit 0 for the candidate file at `$candidate`; "" accepts
 * everything
 */
export async function writeFile(
  session: Session,
  access: HostAccess,
  path: string,
  { content, owner, mode }: FileSpec,
  { checker = "", sensitive = false } = {},
): Promise<void> {
  await session.run(
    access,
    { text: WRITE, vars: { path, owner, mode, checker, want: sha256(content) } },
    { stdin: content, plainStdin: !sensitive },
  );
}

/** Removes one file if it exists; its folder stays. */
export async function removeFile(session: Session, access: HostAccess, path: string) {
  const { folder, timeoutSeconds } = onRemoval;
  const options = path.startsWith(folder) ? { timeoutSeconds } : {};
  await session.run(access, { text: REMOVE, vars: { path } }, options);
}

/** What is wrong with a file's declaration; the properties are those of FileSpec and "path". */
export function fileFaults(path: string, { content, owner, mode }: FileSpec): InputFault[] {
  const faults: InputFault[] = [];
  if (!path.startsWith("/") || path.endsWith("/") || /[\0\n]/.test(path)) {
    faults.push({ property: "path", reason: `"${path}" is not an absolute file path` });
  }
  if (!/^[\w.-]+:[\w.-]+$/.test(owner)) {
    faults.push({ property: "owner", reason: `"${owner}" is not "user:group"` });
  }
  if (!/^[0-7]{4}$/.test(mode)) {
    faults.push({ property: "mode", reason: `"${mode}" is not an octal mode like "0644"` });
  }
  if (content.includes("\0")) {
    faults.push({ property: "content", reason: "contains a NUL byte, but must be text" });
  }
  return faults;
}
