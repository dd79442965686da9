import { isWithin } from "#inventory/validate/mounts";
import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { ownValue } from "#inventory/source";
import { didYouMean, suggest } from "#inventory/suggest";
import { cacheVersionNote } from "./live/places";
import { clusterFolders } from "./plan";
import { releaseFindings } from "./validate-releases";
import { defaults, folderOf, isUrl, type OwnFolder } from "./schema";

function sectionFindings(draft: Draft): Finding[] {
  const { backups } = draft.inventory;
  if (backups === undefined) return [];
  const { to, repositories } = backups;
  if (repositories !== undefined) return repositoriesFindings(draft);
  if (to === undefined) {
    if (["to", "repositories"].some((field) => draft.isRefused(["backups", field]))) return [];
    // A single host would back up to itself.
    const example =
      draft.hosts.length > 1
        ? `\`to: ${exampleHost(draft)}:/srv/backups\``
        : "`to: ssh://u123@box.example.com/./home`, with that server's public key as `hostKey`";
    return [{ path: ["backups"], reason: `is missing \`to\`; add it like ${example}` }];
  }
  if (/^ssh:\/\/[^/]*\.repo\.borgbase\.com[:/]/.test(to)) {
    const reason = `is one repository at BorgBase, and every host needs its own; in place of \`to\` and \`hostKey\`, write \`repositories: { ${draft.hosts[0]?.name ?? "nas"}: { url: ${to}, hostKey: ... } }\`, with an entry for each host`;
    return [{ path: ["backups", "to"], reason }];
  }
  const own = folderOf(to);
  const wrong = own && (placeFault(draft, own) ?? loopFault(draft, own));
  return [
    ...(wrong === undefined ? [] : [{ path: ["backups", "to"], reason: wrong }]),
    // Whether a key is needed depends on how that is corrected.
    ...(wrong === undefined ? hostKeyFindings(draft, isUrl(to)) : []),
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
      reason: "cannot be combined with `repositories`; remove this",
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
  // A misspelt name is one mistake.
  if (without.length > unknown.length) {
    const reason = `has none for ${without.join(", ")}; add one for each host, like \`${without[0]}: { url: ssh://..., hostKey: ... }\``;
    findings.push({ path, reason });
  }
  const entries = Object.entries(repositories);
  for (const [name, repository] of entries) {
    const [first] = entries.find(([, other]) => other?.url === repository?.url)!;
    if (repository?.url === undefined || first === name) continue;
    const reason = `is already the repository of ${first}; create another one at the provider, and write its URL`;
    findings.push({ path: [...path, name, "url"], reason });
  }
  return findings;
}

function exampleHost({ hosts }: Draft): string {
  return (hosts.find(({ name }) => name === "nas") ?? hosts[0])?.name ?? "nas";
}

/**
 * No host is offered unless its name is similar: the backups were meant to be on another machine.
 */
function hostFault(
  { inventory, hosts, isRefused }: Draft,
  host: string,
  folder: string,
): string | undefined {
  const names = hosts.map(({ name }) => name);
  if (names.includes(host) || isRefused(["hosts"]) || isRefused(["hosts", host])) return undefined;
  const server = (at = host) =>
    `write ssh://USER@${at.includes(":") ? `[${at}]` : at}${folder}, with your user on that machine, which needs Borg, and its public key as \`hostKey\``;
  const neighbour = ownValue(inventory.neighbours ?? {}, host);
  if (neighbour !== undefined)
    return `${host} is a neighbour, which Croft does not manage; ${server(neighbour.address)}`;
  const meant = hosts.find(({ address }) => address === host)?.name ?? suggest(host, names);
  return meant === undefined
    ? `${shown(host)} is not a managed host; ${server()}`
    : `there is no host ${shown(host)}; did you mean ${meant}:${folder}?`;
}

/** Why the site has no such destination. */
function placeFault(draft: Draft, { host, folder }: OwnFolder): string | undefined {
  if (host !== undefined) return hostFault(draft, host, folder);
  const { inventory, isRefused } = draft;
  const place = ["storage", "filesystem", "mountPoint"];
  if (place.some((_, n) => isRefused(place.slice(0, n + 1)))) return undefined;
  const mountPoint = inventory.storage?.filesystem?.mountPoint;
  if (mountPoint !== undefined && isWithin(folder, mountPoint)) return undefined;
  const below = mountPoint === undefined ? "" : `, or a folder below ${mountPoint}`;
  return `${folder} is not on a shared filesystem; write which host has it, like ${exampleHost(draft)}:${folder}${below}`;
}

/**
 * Why a backup would contain earlier ones, or be deleted with Croft's files. A backup of `/`
 * excludes the repositories.
 */
function loopFault({ inventory }: Draft, { folder: target }: OwnFolder): string | undefined {
  if (isWithin(target, "/var/lib/croft"))
    return `${target} is in Croft's own folder, which is deleted when a host is removed; choose another one`;
  const folders = inventory.backups?.folders ?? defaults.folders;
  const around = folders.find(
    (folder) => folder !== undefined && (isWithin(target, folder) || isWithin(folder, target)),
  );
  return (
    around &&
    `${target} and ${around}, which is backed up, overlap: each backup would contain the earlier ones; choose another folder`
  );
}

/** An external server is never trusted on first use. */
function hostKeyFindings({ inventory, isRefused }: Draft, needed: boolean): Finding[] {
  const path = ["backups", "hostKey"];
  const has = inventory.backups?.hostKey !== undefined || isRefused(path);
  if (has === needed) return [];
  const missing =
    "is missing `hostKey`, the server's public key; add it as its provider publishes it";
  return has
    ? [{ path, reason: "is only for a server in `to: ssh://...`; remove this" }]
    : [{ path: ["backups"], reason: missing }];
}

/** No host has the files of a repository on an external server. */
function copyFindings({ inventory }: Draft): Finding[] {
  const { to = "", repositories, copyTo } = inventory.backups ?? {};
  if (copyTo === undefined || (repositories === undefined && !isUrl(to))) return [];
  const reason =
    "copies only repositories in this site, and these are on an external server already; remove this";
  return [{ path: ["backups", "copyTo"], reason }];
}

/**
 * An exclusion has an effect, and takes away neither one of `folders` nor what a restore of the
 * cluster needs.
 */
function excludeFindings({ inventory, isRefused }: Draft): Finding[] {
  const { exclude = [], folders: written = defaults.folders } = inventory.backups ?? {};
  const folders = written.filter((folder) => folder !== undefined);
  if (isRefused(["backups", "folders"]) || folders.length < written.length) return [];
  const faultOf = (excluded: string) => {
    const named = folders.find((folder) => isWithin(folder, excluded));
    if (named) return `would leave out all of ${named}, which is one of \`folders\``;
    const needed = [...clusterFolders, cacheVersionNote].find(
      (own) => isWithin(own, excluded) || isWithin(excluded, own),
    );
    if (needed) return `overlaps ${needed}, which a restore needs`;
    return folders.some((folder) => folder === "/" || isWithin(excluded, folder))
      ? undefined
      : `is not in ${folders.join(" or ")}, so it is not backed up anyway`;
  };
  return exclude.flatMap((excluded, at) => {
    const fault = excluded && faultOf(excluded);
    return fault
      ? { path: ["backups", "exclude", at], reason: `${excluded} ${fault}; remove this` }
      : [];
  });
}

export const backupsFindings = (draft: Draft): Finding[] => [
  ...sectionFindings(draft),
  ...copyFindings(draft),
  ...excludeFindings(draft),
  ...releaseFindings(draft),
];
