import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { startPageImage } from "#artifacts/versions";
import { pathText } from "#inventory/fault";
import { type Role, type Site, webEntryHosts, withRole } from "#inventory/site";
import { virtualIpHosts } from "../../loadbalancer/virtual-ip-hosts";
import type { ComponentFault } from "../../common/refuse";
import { type ChartRoute, chartRoutes } from "../../releases/charts/ingress";
import type { Release } from "../../releases/schema";
import {
  apex,
  type Audience,
  hostOfPage,
  isPublicWebApp,
  type Login,
  type Page,
} from "../../releases/schema/page";
import type { Authentication } from "./access-schema";
import { logins, providersManual } from "./dns-providers";
import { isRestricted, priorityOf } from "./priority";
import type { Acme, OutsideWebApp, Web } from "./schema";
import { homeNetworks } from "../../host/home-networks";
import { isDeclaredStopped } from "../../releases/containers/containers";

/** What is needed to issue the certificate of a host name. */
export interface CertifiedApp {
  /**
   * Names its resources: see `hostId`. For a web app outside the cluster, it is the app's own name.
   */
  readonly id: string;
  /** The release in whose namespace it is kept. @default absent: it is in Traefik's */
  readonly release?: string;
  readonly namespace: string;
  /** "wiki.home.internal" */
  readonly host: string;
}

/** An ingress route of a release, from an entry of its `page`. */
export interface WebAppPlan {
  /** Names its Ingress: the `hostId`, or "wiki.docs/api" for a route with a path. */
  readonly id: string;
  readonly release: string;
  readonly namespace: string;
  /** "wiki.home.internal" */
  readonly host: string;
  /** "/api". @default absent: all paths that no other route has */
  readonly path?: string;
  readonly service: string;
  readonly port: number;
  readonly from: Audience;
  /** @default absent: it has none */
  readonly login?: Login;
  /** @default absent: the site has no tunnel, or it is private */
  readonly throughTunnel?: true;
  /** The priority of its routers in Traefik. */
  readonly priority: number;
  /** Its place in the inventory: "releases.wiki.page". */
  readonly at: string;
}

/**
 * What is outside the Ingresses, so that Traefik reads it from files: the routes of `web.pages`,
 * and all middlewares.
 */
export interface OutsidePlan {
  /** In name order, each with its fully qualified name: "files.home.internal". May be empty. */
  readonly pages: readonly (OutsideWebApp & { readonly host: string })[];
  /** Networks whose clients are not from the internet. */
  readonly home: readonly string[];
  /** @default absent: the start page's middleware is not needed */
  readonly hasStartPage?: true;
  /** @default absent: the site has none */
  readonly hasTunnel?: true;
}

export interface WebPlan {
  /**
   * The address that clients connect to: the virtual IP, or the address of a balancer, or of a
   * worker on a site without balancers.
   */
  readonly front: string;
  /**
   * Mesh addresses of the balancers, which pass their clients' addresses to Traefik by the PROXY
   * protocol.
   */
  readonly balancers: readonly string[];
  /** In the releases' order. */
  readonly pages: readonly WebAppPlan[];
  /** The restricted routes of releases from charts, which may bring an Ingress of their own. */
  readonly guarded: readonly Route[];
  /** The routes of charts' own Ingresses. @default absent: none */
  readonly ofCharts?: readonly ChartRoute[];
  /** One for each host name of `pages`. */
  readonly certified: readonly CertifiedApp[];
  /** @default absent: the site has none */
  readonly startPage?: Route;
  /** @default absent: Traefik reads no files */
  readonly outside: OutsidePlan;
  /** @default absent: no web app has a login */
  readonly authentication?: Authentication;
  /**
   * The ACME CA that issues the certificates, and where its challenges come in.
   * @default absent: the site's own CA
   */
  readonly acme?: Acme & {
    /**
     * Mesh address of the first balancer, or of the first worker with Traefik on a site without
     * balancers.
     */
    readonly through: string;
  };
}

/** @returns undefined for a site without a `web` section */
export function planWeb(site: Site): WebPlan | undefined {
  const { web } = site;
  if (web === undefined) return undefined;
  const balancers = withRole(site, "load-balancer");
  const entryHosts = webEntryHosts(site);
  // The first one, even while it is off: switching to another would restart every Traefik.
  const entryHost = entryHosts[0]!;
  const { address } = site.kubernetes ?? {};
  const virtualHosts = virtualIpHosts(site.hosts);
  const usesVirtualIp =
    virtualHosts.length > 0 && virtualHosts.every((host) => entryHosts.includes(host));
  const { authentication } = web;
  const routes = site.releases.flatMap((release) => routesOf(release, web));
  const charts = site.releases.filter(({ programs }) => programs === undefined);
  const ofCharts = charts.flatMap((release) => chartRoutes(site, release));
  return {
    ...(ofCharts.length > 0 && { ofCharts }),
    front: (usesVirtualIp ? address : undefined) ?? entryHost.address,
    balancers: balancers.map(({ meshAddress }) => meshAddress),
    pages: routes.map((route) => ({ ...route, priority: priorityOf(route, routes) })),
    guarded: charts.flatMap((release) => routesOf(release, web)).filter(isRestricted),
    certified: certifiedApps(site.releases, web.domain),
    ...(web.startPage && { startPage: { host: web.domain, from: "home" } }),
    outside: {
      pages: (web.pages ?? []).map((page) => ({ ...page, host: `${page.name}.${web.domain}` })),
      home: homeNetworks(site),
      ...(web.startPage && { hasStartPage: true }),
      ...(web.tunnel && { hasTunnel: true }),
    },
    ...(authentication && { authentication }),
    ...(web.acme && { acme: { ...web.acme, through: entryHost.meshAddress } }),
  };
}

/**
 * "wiki" for the first host name of the release wiki, and "wiki.docs" for its host name "docs". So
 * a release keeps its resources and its certificate when it gets more routes. No release has a dot
 * in its name. Moving another host name to the front swaps the ids, and reissues both certificates.
 */
function hostId({ name, pages }: Release, page: Page): string {
  return page.name === pages[0]!.name ? name : `${name}.${labelOf(page)}`;
}

/** For the names of resources. No other label has a dot. */
const labelOf = ({ name }: Pick<Page, "name">) => (name === apex ? "domain.apex" : name);

/** The release in the id of a web app or of its host name. */
export const releaseOfId = (id: string): string => id.split(".")[0]!;

const fullId = (release: string, page: Pick<Page, "name" | "path">) =>
  `${release}.${labelOf(page)}${page.path ?? ""}`;

function routesOf(release: Release, web: Web): Omit<WebAppPlan, "priority">[] {
  const { name, namespace, pages } = release;
  return pages.map((page, index) => ({
    id: page.path === undefined ? hostId(release, page) : fullId(name, page),
    release: name,
    namespace,
    host: hostOfPage(page, web.domain),
    ...(page.path !== undefined && { path: page.path }),
    service: page.service,
    port: page.port,
    from: isPublicWebApp(web, page) ? "internet" : "home",
    ...(page.login && { login: page.login }),
    ...(web.tunnel && isPublicWebApp(web, page) && { throughTunnel: true }),
    at: pathText(["releases", name, "page", ...(pages.length > 1 ? [index] : [])]),
  }));
}

/**
 * The certificate of a host name belongs to the route whose path sorts first, which is the one
 * without a path if there is one. So it stays where it is when releases are reordered, or when
 * another release adds a path.
 */
function certifiedApps(releases: readonly Release[], domain: string): CertifiedApp[] {
  const all = releases.flatMap((release) => release.pages.map((page) => ({ release, page })));
  const precedes = (page: Page, other: Page) =>
    page.name === other.name && (page.path ?? "") < (other.path ?? "");
  return all
    .filter(({ page }) => !all.some((other) => precedes(other.page, page)))
    .map(({ release, page }) => ({
      id: hostId(release, page),
      release: release.name,
      namespace: release.namespace,
      host: hostOfPage(page, domain),
    }));
}

/**
 * Where a web app is served and to whom, and for one outside the cluster, the `url` of its server.
 */
export type Route = Pick<WebAppPlan, "host" | "path" | "from" | "login"> &
  Partial<Pick<OutsideWebApp, "url"> & Pick<WebAppPlan, "release" | "service">>;

/** All ingress routes, the start page first, including those to web apps outside the cluster. */
export function webAppRoutes(site: Site): Route[] {
  const { pages = [], ofCharts = [], outside, startPage } = planWeb(site) ?? {};
  return [
    ...(startPage ? [startPage] : []),
    ...pages,
    ...ofCharts.filter(({ isNamed }) => isNamed),
    ...(outside?.pages ?? []),
  ];
}

/** Those that are expected to answer. */
export function runningRoutes(site: Site): Route[] {
  const stopped = site.releases.flatMap((release) =>
    release.pages
      .filter(({ service }) => isDeclaredStopped(release, service))
      .map((page) => urlOf({ ...page, host: hostOfPage(page, site.web?.domain) })),
  );
  return webAppRoutes(site).filter((route) => !stopped.includes(urlOf(route)));
}

/** Fully qualified names of all web apps, each once: "wiki.home.internal". */
export function webAppHosts(site: Site): string[] {
  return [...new Set(webAppRoutes(site).map(({ host }) => host))];
}

/**
 * The names in the certificate of a site with a DNS provider. The domain itself is among them only
 * if a web app has it.
 */
export function wildcardNames(site: Site): string[] {
  const { domain } = site.web!;
  return [`*.${domain}`, ...webAppHosts(site).filter((host) => host === domain)];
}

export const urlOf = ({ host, path = "/" }: Pick<Route, "host" | "path">): string =>
  `https://${host}${path}`;

/**
 * The path at which a web app is probed. Behind a login, only an exempt one leads to the
 * application.
 */
export const probePathOf = ({ path = "/", login }: Route): string => login?.except?.[0] ?? path;

/**
 * The stack output `pages`. A release's first route has the release's name, and the others names
 * like "wiki.docs/api".
 */
export function webAppUrls(site: Site): Record<string, string> {
  const { releases, web } = site;
  const namedRoutesOf = (release: Release) => [
    ...release.pages,
    ...chartRoutes(site, release).flatMap((route) =>
      route.isNamed ? { ...route, name: route.host.split(".")[0]! } : [],
    ),
  ];
  const url = (page: Pick<Page, "name" | "path">) =>
    urlOf({ ...page, host: hostOfPage(page, web!.domain) });
  return Object.fromEntries([
    ...releases.flatMap((release) =>
      namedRoutesOf(release).map(
        (page, index) =>
          [index === 0 ? release.name : fullId(release.name, page), url(page)] as const,
      ),
    ),
    ...(web?.pages ?? []).map(({ name }) => [name, url({ name })] as const),
  ]);
}

/**
 * The variables that the provider's usual credentials still lack; none if any of its sets is
 * complete, or if it is not known.
 */
export function missingDnsVariables({ web }: Site, known: readonly string[]): string[] {
  const sets = logins[web?.acme?.dns?.provider ?? ""] ?? [];
  const missing = sets.map((names) => names.filter((name) => !known.includes(name)));
  return missing.every(({ length }) => length > 0) ? (missing[0] ?? []) : [];
}

/** @param known names of the variables that the stack's configuration has for lego */
export function dnsVariableFaults(site: Site, known: readonly string[]): ComponentFault[] {
  const provider = site.web?.acme?.dns?.provider;
  if (provider === undefined) return [];
  const reasons = known
    .filter((name) => !/^[A-Z][A-Z0-9_]*$/.test(name))
    .map(
      (name) =>
        `lego's variables have only A-Z, digits and _ in their names; run \`pulumi config rm lego:${name}\``,
    );
  const set = (name: string) => `\`npx croft secret set lego:${name}\``;
  const missing = missingDnsVariables(site, known);
  if (missing.length > 0)
    reasons.push(`there are no credentials for ${provider}; run ${missing.map(set).join(" and ")}`);
  else if (known.length === 0)
    reasons.push(
      `there are no credentials for ${provider}; run ${set("VARIABLE")} for each of those that ${providersManual} lists`,
    );
  return reasons.map((reason) => ({ path: "web.dnsProvider", reason }));
}

/** None for a site without a `web` section. */
export function webArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (site.web === undefined) return [];
  const on = (role: Role, name: string) => {
    const architectures = new Set(withRole(site, role).map(({ architecture }) => architecture));
    return [...architectures].map((architecture) => ({ name, architecture }));
  };
  return artifactFaults(sources, [
    ...on("worker", "traefik"),
    ...(site.web.startPage ? on("worker", startPageImage.repository) : []),
    ...(site.web.acme?.dns ? on("control-plane", "lego") : []),
  ]);
}

/**
 * A fault if a web app's chart does not have its Service, which is known once Helm has rendered the
 * chart.
 * @param objects names by kind and version, as the release reports them:
 * `{ "Service/v1": ["wiki/wiki"] }`
 */
export function serviceFaults(
  { at, service }: WebAppPlan,
  objects: Readonly<Record<string, readonly string[]>>,
): ComponentFault[] {
  const services = (objects["Service/v1"] ?? []).map((name) => name.slice(name.indexOf("/") + 1));
  if (services.includes(service)) return [];
  const known =
    services.length === 0 ? "which has none" : `which has only ${services.join(" and ")}`;
  return [
    {
      path: `${at}.service`,
      reason: `${service} is not a Service of the release's chart, ${known}`,
    },
  ];
}
