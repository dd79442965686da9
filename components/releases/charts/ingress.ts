import type { Site } from "../../../inventory/site";
import { traefik } from "../../kubernetes/ingress-class";
import type { Release } from "../schema";
import { type Audience, isPublicWebApp, isRoutePath } from "../schema/page";
import type { IngressRule } from "./rendering";
import type { ChartEdits } from "./post-render";

/** A host name of a chart's own Ingresses, with its shortest path. */
export interface ChartRoute extends Pick<IngressRule, "host" | "service" | "port"> {
  readonly release: string;
  /** @default absent: it is "/", or a pattern */
  readonly path?: string;
  readonly from: Audience;
  /** Whether it is directly below `web.domain`, so that it gets a DNS record and a certificate. */
  readonly isNamed: boolean;
}

const otherClassesOf = ({ releases }: Site) =>
  releases.flatMap(({ rendering }) => rendering?.facts?.ingressClasses ?? []).sort();

export function ingressEdits(
  site: Site,
  { ingressFrom = "home" }: Release,
): Pick<ChartEdits, "ingress"> {
  return site.web?.chartIngresses
    ? { ingress: { from: ingressFrom, otherClasses: otherClassesOf(site) } }
    : {};
}

/** The `page` of any release that has all requests of this rule too. */
function pageOver({ web, releases }: Site, { host, path }: IngressRule) {
  return releases
    .flatMap(({ pages }) => pages)
    .find(
      (page) =>
        `${page.name}.${web?.domain}` === host && `${path}/`.startsWith(`${page.path ?? ""}/`),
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

/** None without `web.chartIngresses`. What a `page` stands for is left out. */
export function chartRoutes(site: Site, release: Release): ChartRoute[] {
  const { web } = site;
  if (!web?.chartIngresses) return [];
  return rulesOf(site, release)
    .filter((rule) => !pageOver(site, rule))
    .sort((one, other) => one.path.length - other.path.length)
    .filter((rule, index, all) => all.findIndex(({ host }) => host === rule.host) === index)
    .map(({ host, service, port, ...rule }) => {
      const path = rule.path.replace(/\/$/, "");
      return {
        ...{ release: release.name, host, service, port },
        ...(isRoutePath(path) && { path }),
        from: release.ingressFrom ?? "home",
        isNamed: /^[a-z0-9-]+\.(.*)/.exec(host)?.[1] === web.domain,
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
  if (web === undefined)
    return about(rules, "is not served; add a `web` section with `chartIngresses: true`");
  if (!web.chartIngresses) {
    const advice =
      "add `chartIngresses: true` to `web`, which serves it at home with a DNS name and a certificate";
    return [
      ...about(
        rules.filter(({ className }) => className === traefik),
        `admits every client, and is not listed in \`exposure\`; ${advice}`,
      ),
      ...about(
        rules.filter(({ className }) => className !== traefik),
        `is not served, since its class is not ${traefik}; ${advice}`,
      ),
    ];
  }
  return [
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
