import { mountReason } from "../../inventory/validate/mounts";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { relativePath } from "../../inventory/schema/texts";

/** The filesystem hides nothing where it is mounted, and its directories have valid names. */
export function filesystemFindings(draft: Draft): Finding[] {
  return [...mountFindings(draft), ...directoryFindings(draft)];
}

function mountFindings({ inventory, hosts }: Draft): Finding[] {
  const mountPoint = inventory.storage?.filesystem?.mountPoint;
  const reason = mountPoint === undefined ? undefined : mountReason(mountPoint, hosts);
  return reason === undefined ? [] : [{ path: ["storage", "filesystem", "mountPoint"], reason }];
}

function directoryFindings({ inventory }: Draft): Finding[] {
  const directories = Object.keys(inventory.storage?.filesystem?.directories ?? {});
  return directories.flatMap((directory) => {
    const reason =
      relativePath.safeParse(directory).error?.issues[0]?.message ?? componentReason(directory);
    if (reason === undefined) return [];
    return [{ path: ["storage", "filesystem", "directories", directory], reason }];
  });
}

/** Maximum length of a file name on Linux, in bytes. */
const longestName = 255;

function componentReason(directory: string): string | undefined {
  const names = directory.split("/");
  if (names.includes(".snap"))
    return `${shown(directory)} is where CephFS shows snapshots, so it cannot be created; choose another name`;
  const bytes = Math.max(...names.map((name) => Buffer.byteLength(name)));
  return bytes > longestName
    ? `has a name of ${bytes} bytes, but filesystems allow only ${longestName}; shorten it`
    : undefined;
}
