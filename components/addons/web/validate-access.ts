import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { canonical } from "#inventory/network";
import { hostOf } from "#inventory/schema/texts";
import { didYouMean, suggest } from "#inventory/suggest";
import { entryNameFindings } from "#inventory/validate/names";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { type DraftLogin, type DraftPage, draftPages } from "../../releases/schema/page";
import { draftContainers, found } from "../../releases/validate/drafts";
import { hasWayIn } from "./access";
import { tunnelUrl } from "./render-tunnel";
import { exampleBackend } from "./schema";

/** Faults of `from` and of logins. */
export function accessFindings(draft: Draft, isTwin: boolean): Finding[] {
  const { web, releases = {} } = draft.inventory;
  if (web === undefined) return [];
  const pages = Object.entries(releases).flatMap(([name, release]) => draftPages(name, release));
  const outside = Object.entries(web.logins ?? {});
  return [
    // A twin has neither the public addresses nor the ACME challenges that show the real site's way
    // in.
    ...(isTwin ? [] : audienceFindings(draft, pages)),
    ...pages.flatMap(({ login, at, path }) => loginFindings(draft, login, [...at, "login"], path)),
    ...outside.flatMap(
      ([name, login]) =>
        strayFindings(draft, name) ?? loginFindings(draft, login, ["web", "logins", name]),
    ),
    ...(web.users && web.forwardAuth
      ? [{ path: ["web", "forwardAuth"], reason: "`users` already checks the logins; remove this" }]
      : []),
  ];
}

function audienceFindings(draft: Draft, pages: readonly DraftPage[]): Finding[] {
  const { hosts, inventory, isRefused, rolesKnown } = draft;
  const { from, certificates, dnsProvider, fromInternet = [], tunnel } = inventory.web!;
  const deciding = [
    ["mesh"],
    ["mesh", "endpoint"],
    ...["certificates", "dnsProvider", "from", "tunnel"].map((field) => ["web", field]),
    ...hosts.flatMap(({ name, className = "" }) => [
      ["hosts", name, "facing"],
      ["classes", className, "facing"],
    ]),
  ];
  if (!rolesKnown || deciding.some(isRefused)) return [];
  const expectsVisitors =
    (certificates === "letsencrypt" && dnsProvider === undefined) || fromInternet.length > 0;
  if (hasWayIn({ hosts, endpoint: inventory.mesh?.endpoint, expectsVisitors, tunnel })) return [];
  return [
    ...[{ from, at: ["web"] }, ...pages].map((setting) => ({
      from: setting.from,
      path: [...setting.at, "from"],
    })),
    ...Object.entries(inventory.releases ?? {}).map(([name, config]) => ({
      from: config?.ingressFrom,
      path: ["releases", name, "ingressFrom"],
    })),
  ]
    .filter((setting) => setting.from === "internet")
    .map(({ path }) => ({
      path,
      reason:
        "the internet has no way in, since no load balancer faces it, the router has no public name, and there is no `web.tunnel`; " +
        "write home, or add `endpoint: home.example.org` to `mesh`",
    }));
}

/** @param base the path of the route */
function loginFindings(
  { inventory: { web }, isRefused }: Draft,
  login: DraftLogin | undefined,
  at: Path,
  base = "/",
): Finding[] {
  if (login === undefined) return [];
  const checkers = ["users", "forwardAuth"] as const;
  const isChecked = checkers.some((field) => web?.[field] || isRefused(["web", field]));
  const nobody = "nobody could log in; add `users: [me]` to `web`, or remove this";
  const below = base.replace(/\/?$/, "/");
  return [
    ...(isChecked ? [] : [{ path: at, reason: nobody }]),
    ...(login.except ?? []).flatMap((path, index) => {
      if (path === undefined || (path !== base && path.startsWith(below))) return [];
      const what = path === base ? "is the whole web app" : `is not below the route's path ${base}`;
      const reason = `${path} ${what}; write one like ${below}api`;
      return [{ path: [...at, "except", index], reason }];
    }),
  ];
}

/** @returns undefined for the name of an entry of `web.pages` */
function strayFindings({ inventory, isRefused }: Draft, name: string): Finding[] | undefined {
  const names = Object.keys(inventory.web?.pages ?? {});
  if (names.includes(name) || isRefused(["web", "pages"]) || isRefused(["web", "pages", name]))
    return undefined;
  const meant = suggest(name, names);
  const reason = `${name} is not in web.pages, and a release has its \`login\` in its \`page\`; ${meant ? `rename it to ${meant}` : "remove this"}`;
  return [{ path: ["web", "logins", name], reason }];
}

/** Faults of the ingress routes to web apps outside the cluster. */
export function outsideFindings(draft: Draft): Finding[] {
  return [...nameFindings(draft), ...loopFindings(draft), ...internetFindings(draft)];
}

/**
 * A release's own name counts too: its route uses that name in the stack outputs and resource
 * names.
 */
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

/** The images of Cloudflare Tunnel, Pangolin, ngrok, frp and rathole. */
const connectorImage = /(^|\/)(cloudflared|fosrl\/newt|ngrok\/ngrok|frpc|rathole)([:@]|$)/;

/**
 * Faults of `web.tunnel`, and warnings of connectors that it does not name. The network policies
 * check the connector itself.
 */
export function tunnelFindings(draft: Draft): Finding[] {
  const { web, releases = {} } = draft.inventory;
  if (web === undefined || draft.isRefused(["web", "tunnel"])) return [];
  const { tunnel } = web;
  const isKnown =
    tunnel === undefined || tunnel in releases || draft.isRefused(["releases", tunnel]);
  const names = Object.keys(releases);
  return [
    ...found(
      ["web", "tunnel"],
      !isKnown &&
        `${tunnel} is not a release; ${names.length === 0 ? "add its connector to `releases`" : didYouMean(tunnel, names)}`,
    ),
    ...found(
      ["web", "tunnel"],
      tunnel !== undefined &&
        web.from === "internet" &&
        "would publish every web app that has no `from`; write `from: home` in `web`",
    ),
    ...undeclaredConnectors(draft, tunnel),
  ];
}

function undeclaredConnectors(draft: Draft, tunnel: string | undefined): Finding[] {
  const sources = [
    ...draftContainers(draft).map(({ release, path, config }) => ({
      release,
      path: [...path, "image"],
      source: config.image,
    })),
    ...Object.entries(draft.inventory.releases ?? {}).map(([release, written]) => ({
      release,
      path: ["releases", release, "chart"],
      source: /cloudflared|cloudflare-tunnel/.test(JSON.stringify(written?.chart ?? ""))
        ? "cloudflared"
        : undefined,
    })),
  ];
  return sources
    .filter(({ release, source }) => release !== tunnel && connectorImage.test(source ?? ""))
    .filter(
      ({ release }) =>
        !allows(
          {
            allow:
              draft.inventory.releases![release]?.allow?.flatMap((allowance) => allowance ?? []) ??
              [],
          },
          "unconfined-tunnel",
        ),
    )
    .map(({ release, path }) => ({
      path,
      reason:
        `is a tunnel's connector, and pods count as being at home, so it can publish the private web apps; write \`tunnel: ${release}\` ` +
        `in \`web\`, and send its requests to ${tunnelUrl}. ${allowAdvice(release, "unconfined-tunnel")}`,
      warning: true,
    }));
}
