import { isRoutePath, type Page } from "../../components/releases/schema/page";
import { onOneLine } from "../../inventory/one-line";
import type { Site } from "../../inventory/site";
import type { Project } from "./compose/load";
import type { Port, Service } from "./compose/service";
import { containerName, imageName, type Member, slug } from "./members";
import { shortList } from "./notes";
import { ownUrls, type UrlArgs } from "./own-url";
import { publishedBy } from "./ports";
import { type Route, routesOf } from "./routes";

export type PagesArgs = UrlArgs & { readonly project: Project };

/** Brokers, databases, streams, SSH and TLS. */
const notHttp = [
  1194, 1433, 1883, 1935, 2049, 2222, 3306, 3389, 4222, 5222, 5432, 5672, 5900, 6379, 6881, 7777,
  8443, 8554, 8555, 8883, 9092, 9443,
];
export const mayBeHttp = ({ target, udp }: Port) =>
  !udp && (target === 80 || (target > 1023 && target < 10000 && !notHttp.includes(target)));

/** Images that have a web app, but only assist another. */
const assisting = /adminer|phpmyadmin|pgadmin|mongo-express|mailhog|mailpit|maildev|minio|exporter/;

/** If the labels name no port, a proxy uses the image's, which is unknown here. */
function portOf({ port }: Route, service: Service): number {
  return port ?? [...publishedBy(service), ...(service.expose ?? [])].find(mayBeHttp)?.target ?? 80;
}

/** The ports that a service's labels route to. */
export const routedPorts = (service: Service) => [
  ...new Set(routesOf(service).map((route) => portOf(route, service))),
];

/**
 * The release's ingress routes: those of the proxy labels, or else to the most likely HTTP port.
 */
export function planPages(args: PagesArgs): Page[] {
  const isLabelled = args.members.some(({ service }) => routesOf(service).length > 0);
  return isLabelled ? labelledPages(args) : guessedPages(args);
}

/** An import publishes nothing: the application may make its first visitor the administrator. */
const atHome = ({ web }: Site) => (web?.from === "internet" ? ({ from: "home" } as const) : {});

function labelledPages({ members, site }: PagesArgs): Page[] {
  const pages: Page[] = [];
  const names = new Map<string, string>();
  for (const { name: program, service, note, warn } of members)
    for (const route of routesOf(service)) {
      const { host, path, guarded } = route;
      const wanted = containerName(host.split(".")[0] || program);
      const known = names.get(host);
      const isTaken = pages.some((page) => page.name === known && page.path === path);
      const name = known && !isTaken ? known : freeName(wanted, site, pages);
      const page = {
        name,
        ...(path && { path }),
        service: program,
        port: portOf(route, service),
        ...atHome(site),
      };
      const without = (why: string) =>
        warn(`without its ingress route ${host || name}${path ?? ""}: ${why}`);
      if (route.port === undefined) note(`its labels name no port, so ${page.port} is a guess`);
      if (path && !isRoutePath(path)) without("a `path` must be a plain prefix, like /api");
      else if (guarded)
        without(
          `its proxy may have asked for a login, so add \`${onOneLine({ ...page, login: {} })}\` to \`page\`, without the \`login\` if it needs none`,
        );
      else if (site.web === undefined) without("the site has no `web` section");
      else {
        pages.push(page);
        if (!known) names.set(host, name);
        if (path && route.strips)
          warn(
            `requests now keep the prefix ${path}; set it as the application's base path, or give the route a \`name\` of its own and no \`path\``,
          );
      }
    }
  return pages;
}

/**
 * One for the likeliest port, and one for each further container whose own URL is in the site's
 * domain.
 */
function guessedPages(args: PagesArgs): Page[] {
  const { release, site } = args;
  if (site.web === undefined) return [];
  const { domain } = site.web;
  const pages: Page[] = [];
  const candidates = candidatesOf(args);
  for (const [index, { member, port }] of candidates.entries()) {
    const label = ownUrls(member, args)
      .map(({ host }) => host.split(/\.(.*)/))
      .find(([first = "", rest]) => rest === domain && first === slug(first))?.[0];
    const isServed = pages.some(({ name, service }) => service === member.name || name === label);
    if (index > 0 && (!label || isServed)) continue;
    const name = freeName(label || release, site, pages);
    const page = { name, service: member.name, port: port.target, ...atHome(site) };
    if (port.local)
      member.note(
        `port ${port.published ?? port.target} was open only on the machine itself; the ingress route opens it to other machines`,
      );
    pages.push(page);
  }
  const others = args.members.flatMap(({ name, service }) =>
    [
      ...publishedBy(service),
      ...candidates.flatMap(({ member, port }) => (member.name === name ? port : [])),
    ]
      .filter(
        ({ target, udp }) =>
          !udp && !pages.some((page) => page.service === name && page.port === target),
      )
      .map(({ target }) => `${target} of ${name}`),
  );
  const backend = args.members.find(({ name }) => name === pages[0]?.service);
  if (others.length > 0)
    backend?.note(
      `port ${pages[0]!.port} is a guess for the web app; if it is another (${shortList(others)}), correct \`port\` and \`service\` in \`page\``,
    );
  return pages;
}

/** The ports that may be a web app, the likeliest first. */
function candidatesOf(args: PagesArgs): { member: Member; port: Port }[] {
  const { release, members, project } = args;
  const urls = members.flatMap((member) => ownUrls(member, args));
  const candidates = members.flatMap((member) => {
    const { networks = {}, expose = [] } = member.service;
    // An external network is how a reverse proxy reaches it.
    const proxied = Object.keys(networks).some((name) => project.file.networks?.[name]?.external);
    const all = [...publishedBy(member.service), ...(proxied ? expose : [])];
    const pod = members.filter((candidate) => candidate.pod === member.name);
    const isAllHttp = all.every(mayBeHttp);
    return all.filter(mayBeHttp).map((port) => {
      const merits = [
        !port.local,
        pod.some(({ name }) => name === release),
        pod.some(({ service }) => imageName(service) === release),
        !assisting.test(member.service.image ?? ""),
        urls.some((url) => url.port && url.port === port.published),
        port.target === 80,
        isAllHttp,
      ];
      // Each merit outweighs all those after it.
      return { member, port, rank: parseInt(merits.map(Number).join(""), 2) };
    });
  });
  return candidates.sort((left, right) => right.rank - left.rank);
}

function freeName(wanted: string, { releases, web }: Site, own: readonly Page[]): string {
  const taken = [...releases.flatMap(({ pages }) => pages), ...(web?.pages ?? []), ...own];
  let name = wanted;
  for (let n = 2; taken.some((page) => page.name === name); n += 1) name = `${wanted}-${n}`;
  return name;
}
