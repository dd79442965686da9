import type { Site } from "#inventory/site";
import { audienceAnnotation, loginMiddlewares, traefik } from "../../kubernetes/ingress-class";
import type { Release } from "../schema";
import { type Audience, hostOfPage, isPublicWebApp, isRoutePath, type Login } from "../schema/page";
import type { IngressRule } from "./rendering";
import type { ChartEdits } from "./post-render";
import { bypassesLogin, type Logins } from "./routing";

/** A host name of a chart's own Ingresses, with its shortest path. */
export interface ChartRoute extends Pick<IngressRule, "host" | "service" | "port"> {
  readonly release: string;
  /** @default absent: it is "/", or a pattern */
  readonly path?: string;
  readonly from: Audience;
  /** @default absent: it has none */
  readonly login?: Login;
  /** Whether it is directly below `web.domain`, so that it gets a DNS record and a certificate. */
  readonly isNamed: boolean;
}

export const otherClassesOf = ({ releases }: Site) =>
  releases.flatMap(({ rendering }) => rendering?.facts?.ingressClasses ?? []).sort();

export function ingressEdits(site: Site, release: Release): Pick<ChartEdits, "ingress"> {
  const { web } = site;
  if (web === undefined) return {};
  const logins = loginsAround(site, release);
  // New edits are a new revision, which a chart is spared if it is known not to need them.
  const mayBypass =
    (release.rendering?.facts ? bypassingRules(site, release) : logins.backends).length > 0;
  return {
    ingress: {
      from: release.ingressFrom ?? "home",
      ...(web.tunnel && release.ingressFrom === "internet" && { throughTunnel: true }),
      otherClasses: otherClassesOf(site),
      ...(mayBypass && {
        logins: { ...logins, middlewares: loginMiddlewares(web.authentication) },
      }),
    },
  };
}

/** An Ingress can lead to any Service of its namespace. */
export function loginsAround({ web, releases }: Site, { namespace }: Release): Logins {
  const pages = releases
    .filter((release) => release.namespace === namespace)
    .sort((left, right) => (left.name < right.name ? -1 : 1))
    .flatMap((release) => release.pages);
  return {
    backends: pages.filter(({ login }) => login).map(({ service, port }) => ({ service, port })),
    outranking: pages
      .filter((page) => page.login || !isPublicWebApp(web, page))
      .map((page) => `${hostOfPage(page, web?.domain)}${page.path ?? ""}/`),
  };
}

/** The rules that lead past a login, as the chart writes them. */
export function bypassingRules(site: Site, release: Release): IngressRule[] {
  const { rules = [], services = [] } = release.rendering?.facts ?? {};
  const logins = loginsAround(site, release);
  return rules.filter((rule) => bypassesLogin(rule, logins, services));
}

/** Whether the post-renderer adds the login. Middlewares apply to all rules of an Ingress. */
export const getsLogin = (
  site: Site,
  release: Release,
  { ingress, isHook, className }: IngressRule,
): boolean =>
  !isHook &&
  !otherClassesOf(site).includes(className) &&
  bypassingRules(site, release).some((other) => other.ingress === ingress);

/** Whether Traefik has a route for it. */
export const isServed = (site: Site, { className, isHook }: IngressRule): boolean =>
  className === traefik || (!isHook && !otherClassesOf(site).includes(className));

/** The `page` of any release that has all requests of this rule too. */
export function pageOver({ web, releases }: Site, { host, path }: IngressRule) {
  return releases
    .flatMap(({ pages }) => pages)
    .find(
      (page) =>
        hostOfPage(page, web?.domain) === host && `${path}/`.startsWith(`${page.path ?? ""}/`),
    );
}

/** Without those of other ingress controllers, and those that a restricted `page` outranks. */
function rulesOf(site: Site, { rendering }: Release): IngressRule[] {
  return (rendering?.facts?.rules ?? []).filter((rule) => {
    const page = pageOver(site, rule);
    const isOutranked = page && (page.login || !isPublicWebApp(site.web, page));
    return !isOutranked && !otherClassesOf(site).includes(rule.className);
  });
}

/** Helm gives no hook to a post-renderer, so the admission policy decides. */
const audienceOfHook = ({ isPublicHook }: IngressRule): Audience =>
  isPublicHook ? "internet" : "home";

/** None without `web`. What a `page` stands for is left out. */
export function chartRoutes(site: Site, release: Release): ChartRoute[] {
  const { web } = site;
  if (web === undefined) return [];
  return rulesOf(site, release)
    .filter((rule) => !pageOver(site, rule))
    .sort((left, right) => left.path.length - right.path.length)
    .filter((rule, index, all) => all.findIndex(({ host }) => host === rule.host) === index)
    .map((rule): ChartRoute => {
      const { host, service, port } = rule;
      const path = rule.path.replace(/\/$/, "");
      return {
        ...{ release: release.name, host, service, port },
        ...(isRoutePath(path) && { path }),
        from: rule.isHook ? audienceOfHook(rule) : (release.ingressFrom ?? "home"),
        ...(getsLogin(site, release, rule) && { login: {} }),
        isNamed: /^[a-z0-9-]+\.(.*)$/.exec(host)?.[1] === web.domain,
      };
    });
}

export function ingressWarnings(site: Site, release: Release): string[] {
  const { web } = site;
  const about = (some: readonly { readonly host: string }[], text: string) =>
    some.length === 0
      ? []
      : [
          `the chart's Ingress for ${[...new Set(some.map(({ host }) => host))].join(", ")} ${text}`,
        ];
  const rules = rulesOf(site, release);
  if (web === undefined) return about(rules, "is not served; add a `web` section");
  return [
    ...about(
      rules.filter(
        (rule) =>
          rule.isHook &&
          !rule.isPublicHook &&
          isServed(site, rule) &&
          release.ingressFrom === "internet",
      ),
      `is a Helm hook, and so stays private; give it the annotation \`${audienceAnnotation}: internet\` in \`values\``,
    ),
    ...about(
      chartRoutes(site, release).filter(({ isNamed }) => !isNamed),
      `gets no DNS record and no certificate; set its host to a name like ${release.name}.${web.domain}`,
    ),
    ...about(
      rules.filter((rule) => release.ingressFrom !== "internet" && pageOver(site, rule)),
      "is private, and competes with a public `page`; remove one of the two, or add `ingressFrom: internet`",
    ),
  ];
}
