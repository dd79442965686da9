import { entryNameFindings } from "#inventory/validate/names";
import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { canonical } from "#inventory/network";
import { hostOf } from "#inventory/schema/texts";
import { suggest } from "#inventory/suggest";
import { draftPages } from "../../releases/schema/page";
import { exampleBackend } from "./schema";

/** Faults of the ingress routes to web apps outside the cluster. */
export function outsideFindings(draft: Draft): Finding[] {
  return [...nameFindings(draft), ...loopFindings(draft), ...internetFindings(draft)];
}

/** A release's own name counts too: its route uses that name in the stack outputs and resource names. */
function nameFindings({ inventory: { web, releases = {} } }: Draft): Finding[] {
  const pages = Object.entries(releases).flatMap(([name, release]) => draftPages(name, release));
  return entryNameFindings("pages", web?.pages, (name) => {
    const user = pages.find((page) => [page.release, page.name].includes(name));
    return (
      user && `releases.${user.release} needs the name ${name} for itself; choose another name`
    );
  }).map(({ path, reason }) => ({ path: ["web", ...path], reason }));
}

/** Traefik would pass each request on to itself. */
function loopFindings({ inventory, hosts }: Draft): Finding[] {
  const proxies = hosts
    .filter(({ roles }) => roles.includes("load-balancer") || roles.includes("worker"))
    .flatMap(({ address, mesh }) => [address, mesh])
    .concat(inventory.kubernetes?.address)
    .map((address) => address && canonical(address));
  return Object.entries(inventory.web?.pages ?? {}).flatMap(([name, url]) => {
    if (url === undefined || !proxies.includes(canonical(hostOf(url)))) return [];
    if (!["", "80", "443"].includes(new URL(url).port)) return [];
    const reason = `${url} is the reverse proxy itself; write one like ${exampleBackend}`;
    return [{ path: ["web", "pages", name], reason }];
  });
}

function internetFindings({ inventory: { web }, isRefused }: Draft): Finding[] {
  if (isRefused(["web", "pages"])) return [];
  const names = Object.keys(web?.pages ?? {});
  return (web?.fromInternet ?? []).flatMap((name, index) => {
    if (name === undefined || names.includes(name) || isRefused(["web", "pages", name])) return [];
    const meant = suggest(name, names);
    const reason = `${name} is not in web.pages, and a release has its \`from\` in its \`page\`; ${meant ? `did you mean ${meant}?` : "remove this"}`;
    return [{ path: ["web", "fromInternet", index], reason }];
  });
}
