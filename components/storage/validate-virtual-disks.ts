import { isWithin, mountReason } from "../../inventory/validate/mounts";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { labelReason } from "../../inventory/schema/texts";
import { didYouMean } from "../../inventory/suggest";

/** Each virtual disk has a valid name, a host, and a folder of its own there. */
export function virtualDiskFindings(draft: Draft): Finding[] {
  const disks = draft.inventory.storage?.virtualDisks ?? {};
  return Object.entries(disks).flatMap(([name, { host, mountPoint } = {}]) => {
    const at = (reason: string | undefined, ...field: string[]): Finding[] =>
      reason === undefined ? [] : [{ path: ["storage", "virtualDisks", name, ...field], reason }];
    return [
      ...at(labelReason(name, Object.keys(disks)) ?? nameReason(draft, name)),
      ...at(host === undefined ? undefined : hostReason(draft, host), "host"),
      ...at(mountPoint && placeReason(draft, name, mountPoint, host), "mountPoint"),
    ];
  });
}

function nameReason({ inventory }: Draft, name: string): string | undefined {
  return name === inventory.site
    ? "in `erase`, this name stands for the site itself; choose another name"
    : undefined;
}

function hostReason({ hosts, isRefused }: Draft, host: string): string | undefined {
  const names = hosts.map(({ name }) => name);
  if (names.includes(host) || isRefused(["hosts"]) || isRefused(["hosts", host])) return undefined;
  return `there is no host ${shown(host)}; ${didYouMean(host, names)}`;
}

function placeReason({ inventory, hosts }: Draft, disk: string, path: string, host?: string) {
  const { storage, nfs } = inventory;
  const disks = Object.entries(storage?.virtualDisks ?? {});
  const earlier = disks.slice(
    0,
    disks.findIndex(([name]) => name === disk),
  );
  const taken = [
    ["the CephFS", storage?.filesystem?.mountPoint],
    ["the NFS mount", nfs?.mountPoint],
    ...earlier
      .filter(([, other]) => other?.host === host)
      .map(([name, other]) => [`the disk ${shown(name)}`, other?.mountPoint]),
  ];
  const [what, where] =
    taken.find(([, at]) => at && (isWithin(at, path) || isWithin(path, at))) ?? [];
  const fault = what
    ? `${path} overlaps ${what} at ${where}`
    : mountReason(path, hosts)?.split(";")[0];
  return fault && `${fault}; write a path like /mnt/${shown(disk)}`;
}
