import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { suggest } from "#inventory/suggest";
import { type DraftLogin, type DraftPage, draftPages } from "../../releases/schema/page";
import { hasWayIn } from "./access";

/** Faults of `from` and of logins. */
export function accessFindings(draft: Draft, isTwin: boolean): Finding[] {
  const { web, releases = {} } = draft.inventory;
  if (web === undefined) return [];
  const pages = Object.entries(releases).flatMap(([name, release]) => draftPages(name, release));
  const outside = Object.entries(web.logins ?? {});
  return [
    // A twin has neither the public addresses nor the ACME challenges that show the real site's way in.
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
