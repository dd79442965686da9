import type { Draft, DraftHost } from "#inventory/draft";
import { type Finding, type Path, pathText } from "#inventory/fault";
import { isMapping } from "#inventory/is-mapping";
import { domainName } from "#inventory/schema/texts";
import type { Site } from "#inventory/site";
import { type Listener, tcp, type ValidationContext } from "#inventory/validate/contract";
import { workerFindings } from "#inventory/validate/roles";
import type { ComponentFault } from "../../common/refuse";
import type { Secrets } from "../../common/secrets";
import { apex, draftPages } from "../../releases/schema/page";
import { draftContainers, found } from "../../releases/validate/drafts";
import { userPasswordSetting } from "./access-schema";
import { hasStartPage } from "./schema";
import { accessFindings, outsideFindings, tunnelFindings } from "./validate-access";

/** Traefik on the workers, and the balancers in front of it. */
export function webListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  const serves = roles.includes("load-balancer") || roles.includes("worker");
  return inventory.web !== undefined && serves ? tcp("web", 80, 443) : [];
}

/** Domains that only mean something inside a network. */
const unowned = /(^|\.)(internal|local|localhost|lan|home|home\.arpa|test|invalid)$/i;

/** Why a text is not a domain that Let's Encrypt can certify; undefined if it is. */
export const ownedDomainFault = (domain: string): string | undefined =>
  domainName.safeParse(domain).error?.issues[0]?.message ??
  (unowned.test(domain) || !domain.includes(".")
    ? `${domain} is unknown outside your network; write a domain that you own, like example.org`
    : undefined);

/** What Let's Encrypt needs, and the site's own CA does not. */
function certificateFindings({ inventory, isRefused }: Draft): Finding[] {
  const { certificates, email, acme, dnsProvider, dnsResolvers, domain = "" } = inventory.web ?? {};
  const certifiable = acme !== undefined || isRefused(["web", "acme"]) || !unowned.test(domain);
  if (certificates === "own")
    return Object.entries({ email, acme, dnsProvider }).flatMap(([field, value]) =>
      value === undefined
        ? []
        : [
            {
              path: ["web", field],
              reason: `is for \`certificates: letsencrypt\`; ${certifiable ? "write that, or " : ""}remove this`,
            },
          ],
    );
  if (certificates !== "letsencrypt" || certifiable) return [];
  const needless = Object.entries({ email, dnsProvider, dnsResolvers })
    .flatMap(([field, value]) => (value === undefined ? [] : [`\`${field}\``]))
    .join(" and ");
  const reason = `${domain} is unknown outside your network, so Let's Encrypt cannot issue certificates for it; write a domain that you own, or \`certificates: own\`${needless && ` without ${needless}`}`;
  return [{ path: ["web", "domain"], reason }];
}

function resolverFindings({ inventory: { web }, isRefused }: Draft): Finding[] {
  if (web?.dnsResolvers === undefined || web.dnsProvider || isRefused(["web", "dnsProvider"]))
    return [];
  return [{ path: ["web", "dnsResolvers"], reason: "is for a `dnsProvider`; remove this" }];
}

/** Fields that do not work with every kind of certificate. */
function issuerFindings(draft: Draft): Finding[] {
  const { web } = draft.inventory;
  const lacksCa = web ? web.certificates === "letsencrypt" : !draft.isRefused(["web"]);
  return draftContainers(draft).flatMap(({ path, config }) =>
    found(
      [...path, "trustSiteCa"],
      config.trustSiteCa && lacksCa && "is for a site with `web.certificates: own`; remove this",
    ),
  );
}

function apexFindings({ inventory: { web, releases = {} } }: Draft): Finding[] {
  return Object.entries(releases)
    .flatMap(([name, release]) => draftPages(name, release))
    .flatMap(({ name, at }) =>
      found(
        [...at, "name"],
        name === apex &&
          web !== undefined &&
          hasStartPage(web) &&
          "the start page is at the domain itself; write `startPage: false` in `web`, or another name",
      ),
    );
}

function homeNetworkFindings({ inventory: { web } }: Draft): Finding[] {
  return (web?.homeNetworks ?? []).flatMap((network, index) =>
    found(
      ["web", "homeNetworks", index],
      network?.endsWith("/0") &&
        "is the whole internet; remove this, and write `from: internet` in the public routes",
    ),
  );
}

function sectionFindings({ inventory, isRefused }: Draft): Finding[] {
  if ("web" in inventory || isRefused(["web"])) return [];
  const reason =
    "there is no `web` section, which this needs; add one like `web: { domain: home.internal, certificates: own }`";
  return Object.entries(inventory.releases ?? {})
    .filter(([name, release]) => draftPages(name, release).length > 0)
    .map(([name]) => ({ path: ["releases", name, "page"], reason }));
}

/** Two routes with the same name and path. */
function duplicateFindings({ inventory, isRefused }: Draft): Finding[] {
  const all = Object.entries(inventory.releases ?? {})
    .flatMap(([name, release]) => draftPages(name, release))
    .filter(({ name, at }) => name !== undefined && !isRefused([...at, "path"]))
    .map((page) => ({ ...page, path: page.path ?? "/" }));
  return all.flatMap((page): Finding[] => {
    const { name, path, at, release } = page;
    const first = all.find((other) => other.name === name && other.path === path)!;
    if (first === page) return [];
    const user = pathText(first.release === release ? first.at : ["releases", first.release]);
    const [field, reason] =
      path === "/"
        ? [
            "name",
            `${name} is already used by ${user}; write another, or add a line like \`path: /${release}\``,
          ]
        : ["path", `${path} of ${name} is already used by ${user}; write another, like ${path}/v2`];
    return [{ path: [...at, field], reason }];
  });
}

export function webFindings(draft: Draft, { isTwin }: ValidationContext): Finding[] {
  const { inventory } = draft;
  // If there are releases, their validation reports the same.
  const isAlone = "web" in inventory && Object.keys(inventory.releases ?? {}).length === 0;
  return [
    ...(isAlone ? workerFindings(draft, "web", "the reverse proxy needs a cluster") : []),
    ...certificateFindings(draft),
    ...resolverFindings(draft),
    ...issuerFindings(draft),
    ...apexFindings(draft),
    ...homeNetworkFindings(draft),
    ...formerDomainFindings(draft),
    ...tunnelFindings(draft),
    ...outsideFindings(draft),
    ...accessFindings(draft, isTwin),
    ...sectionFindings(draft),
    ...duplicateFindings(draft),
  ];
}

/** One for each user whose password the stack lacks. */
export function userPasswordFaults(site: Site, secrets: Secrets): ComponentFault[] {
  return usersOf(site)
    .filter((user) => secrets.get(userPasswordSetting(user)) === undefined)
    .map(lacksPassword);
}

export function usersOf({ web }: Site): readonly string[] {
  return web?.authentication && "users" in web.authentication ? web.authentication.users : [];
}

export const lacksPassword = (user: string): ComponentFault => ({
  path: "web.users",
  reason: `${user} has no password in the stack's configuration; run "npx croft secret set ${userPasswordSetting(user)}"`,
});

/**
 * Warns of each setting with a web app's name in the domain that `init` has written, once
 * `web.domain` is another.
 */
function formerDomainFindings({ inventory }: Draft): Finding[] {
  const { site, web, hosts = {}, neighbours = {}, releases = {}, monitoring, scripts } = inventory;
  const domain = web?.domain?.toLowerCase();
  const former = `${site}.internal`;
  if (site === undefined || domain === undefined || `.${domain}`.endsWith(`.${former}`)) return [];
  // These keep their names in it.
  const machines = [
    ...Object.keys({ ...hosts, ...neighbours }),
    ...Object.keys(releases).filter((name) => releases[name]?.address !== undefined),
  ];
  const mention = new RegExp(
    String.raw`(?<![\w@-]|\w\.)(?:([\w-]+)\.)?${site}\.internal(?![\w-]|\.\w)`,
    "g",
  );
  return textsIn({ web, releases, monitoring, scripts }, []).flatMap(([path, text]) => {
    const [name] =
      [...text.matchAll(mention)].find(([, label = ""]) => !machines.includes(label)) ?? [];
    if (name === undefined) return [];
    const reason = `has ${name}, but the web apps are in ${domain}; write ${name.replace(former, domain)}`;
    return { path, reason, warning: true };
  });
}

function textsIn(value: unknown, path: Path): (readonly [Path, string])[] {
  if (typeof value === "string") return [[path, value]];
  if (Array.isArray(value)) return value.flatMap((item, index) => textsIn(item, [...path, index]));
  if (!isMapping(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => textsIn(item, [...path, key]));
}
