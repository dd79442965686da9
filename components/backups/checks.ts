import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { didYouMean } from "../../inventory/suggest";
import { isWithin } from "../../inventory/checks/mounts";
import { defaults, folderOf, isUrl, type OwnFolder } from "./words";

export function backupsFindings(draft: Draft): Finding[] {
  const { backups } = draft.inventory;
  if (backups === undefined) return [];
  const { to, repositories } = backups;
  if (repositories !== undefined) return repositoriesFindings(draft);
  if (to === undefined) {
    if (["to", "repositories"].some((field) => draft.isRefused(["backups", field]))) return [];
    return [{ path: ["backups"], reason: "lacks `to`; add it like `to: nas:/srv/backups`" }];
  }
  if (/^ssh:\/\/[^/]*\.repo\.borgbase\.com[:/]/.test(to)) {
    const reason = `is one repository at BorgBase, and every host needs its own; in place of \`to\` and \`hostKey\`, write \`repositories: { ${draft.hosts[0]?.name ?? "nas"}: { url: ${to}, hostKey: ... } }\`, with an entry for each host`;
    return [{ path: ["backups", "to"], reason }];
  }
  const own = folderOf(to);
  const wrong = own && (placeFault(draft, own) ?? loopFault(draft, own));
  return [
    ...(wrong === undefined ? [] : [{ path: ["backups", "to"], reason: wrong }]),
    ...hostKeyFindings(draft, isUrl(to)),
  ];
}

/** Every host has one, and shares it with no other. */
function repositoriesFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const { to, hostKey, repositories = {} } = inventory.backups ?? {};
  const path = ["backups", "repositories"];
  const findings: Finding[] = Object.entries({ to, hostKey })
    .filter(([, value]) => value !== undefined)
    .map(([field]) => ({
      path: ["backups", field],
      reason: "does not go with `repositories`; remove this",
    }));
  const names = hosts.map(({ name }) => name);
  const without = names.filter(
    (name) => !Object.hasOwn(repositories, name) && !isRefused([...path, name]),
  );
  const unknown = Object.keys(repositories).filter((name) => !names.includes(name));
  for (const name of unknown) {
    const advice = without.length === 0 ? "remove this" : didYouMean(name, without);
    findings.push({ path: [...path, name], reason: `there is no host ${shown(name)}; ${advice}` });
  }
  // A misspelt name is one slip.
  if (without.length > unknown.length) {
    const reason = `has none for ${without.join(", ")}; add one for each host, like \`${without[0]}: { url: ssh://..., hostKey: ... }\``;
    findings.push({ path, reason });
  }
  const entries = Object.entries(repositories);
  for (const [name, one] of entries) {
    const [first] = entries.find(([, other]) => other?.url === one?.url)!;
    if (one?.url === undefined || first === name) continue;
    const reason = `is already the repository of ${first}; make another one at the provider, and write its URL`;
    findings.push({ path: [...path, name, "url"], reason });
  }
  return findings;
}

/** Why there is no such place on the site. */
function placeFault(
  { inventory, hosts, isRefused }: Draft,
  { host, folder }: OwnFolder,
): string | undefined {
  if (host !== undefined) {
    const names = hosts.map(({ name }) => name);
    return names.includes(host)
      ? undefined
      : `there is no host ${shown(host)}; ${didYouMean(host, names)}`;
  }
  const place = ["storage", "filesystem", "mountPoint"];
  if (place.some((_, n) => isRefused(place.slice(0, n + 1)))) return undefined;
  const mountPoint = inventory.storage?.filesystem?.mountPoint;
  if (mountPoint !== undefined && isWithin(folder, mountPoint)) return undefined;
  const below = mountPoint === undefined ? "" : `, or a folder below ${mountPoint}`;
  return `${folder} is not on a shared filesystem; write which host has it, like nas:${folder}${below}`;
}

/** Why a backup would contain earlier ones, or go with what makes it. That of a whole machine leaves them out. */
function loopFault({ inventory }: Draft, { folder: target }: OwnFolder): string | undefined {
  if (isWithin(target, "/var/lib/croft"))
    return `${target} is in Croft's own folder, which goes when a host leaves; choose another one`;
  const folders = inventory.backups?.folders ?? defaults.folders;
  const around = folders.find(
    (folder) => folder !== undefined && (isWithin(target, folder) || isWithin(folder, target)),
  );
  return (
    around &&
    `${target} and ${around}, which is backed up, overlap: each backup would contain the earlier ones; choose another folder`
  );
}

/** Nobody else's server is trusted at first sight. */
function hostKeyFindings({ inventory, isRefused }: Draft, needed: boolean): Finding[] {
  const path = ["backups", "hostKey"];
  const has = inventory.backups?.hostKey !== undefined || isRefused(path);
  if (has === needed) return [];
  const lacks = "lacks `hostKey`, the server's public key; add it as its provider publishes it";
  return has
    ? [{ path, reason: "is only for a server in `to: ssh://...`; remove this" }]
    : [{ path: ["backups"], reason: lacks }];
}
