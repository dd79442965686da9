import type { Page } from "../../components/releases/page-schema";
import { onOneLine } from "../../inventory/one-line";
import type { Site } from "../../inventory/site";
import type { Project } from "./compose/load";
import type { Port, Service } from "./compose/service";
import { type Member, containerName } from "./members";
import { publishedBy } from "./ports";
import { routeOf } from "./routes";

/** Brokers, databases, streams, SSH and TLS. */
const notHttp = [
  1194, 1433, 1883, 1935, 2049, 2222, 3306, 3389, 4222, 5222, 5432, 5672, 5900, 6379, 6881, 7777,
  8443, 8554, 8555, 8883, 9092, 9443,
];
const mayBeHttp = ({ target, udp }: Port) =>
  !udp && (target === 80 || (target > 1023 && target < 10000 && !notHttp.includes(target)));

/** The port that its labels route to. If they name none, a proxy uses the image's, which is unknown here. */
export function routedPort(service: Service): number | undefined {
  const route = routeOf(service);
  const named = [...publishedBy(service), ...(service.expose ?? [])];
  return route && (route.port ?? named.find(mayBeHttp)?.target ?? 80);
}

/** The release's ingress route: from the first service with proxy labels, or else to the most likely HTTP port. */
export function planPage(
  members: readonly Member[],
  release: string,
  project: Project,
  site: Site,
): Page | undefined {
  const routed = members.filter(({ service }) => routeOf(service));
  if (routed.length === 0) return guessedPage(members, release, project, site);
  let first: Page | undefined;
  for (const { name: program, service, note } of routed) {
    const { host, path, port, guarded } = routeOf(service)!;
    const name = freeName(containerName((!path && host.split(".")[0]) || program), site);
    const page = { name, service: program, port: routedPort(service)! };
    const without = (why: string) => note(`without its ingress route ${host || name}: ${why}`);
    if (port === undefined) note(`its labels name no port, so ${page.port} is a guess`);
    if (guarded)
      without(
        `its proxy may have asked for a login, and an ingress route does not; if it needs none, write \`page: ${onOneLine(page)}\``,
      );
    else if (site.web === undefined) without("the site has no `web` section");
    else if (first) without("a release has only one `page`; `web.pages` can give its port a name");
    else {
      first = page;
      const now = `${name}.${site.web.domain}`;
      if (path) note(`without the path ${path}: an ingress route covers an entire host name`);
      if (host && host !== now) note(`its host name is ${now}, no longer ${host}`);
    }
  }
  return first;
}

function guessedPage(
  members: readonly Member[],
  release: string,
  { file }: Project,
  site: Site,
): Page | undefined {
  const candidates = members.flatMap((member) => {
    const { networks = {}, expose = [] } = member.service;
    // An external network is how a reverse proxy reaches it.
    const proxied = Object.keys(networks).some((name) => file.networks?.[name]?.external);
    const all = [...publishedBy(member.service), ...(proxied ? expose : [])];
    const rank = ({ target }: Port) => (target === 80 ? 0 : all.every(mayBeHttp) ? 1 : 2);
    return all.filter(mayBeHttp).map((port) => ({ member, port, rank: rank(port) }));
  });
  const [best] = candidates.sort((one, other) => one.rank - other.rank);
  if (best === undefined || site.web === undefined) return undefined;
  const { member, port } = best;
  const page = { name: freeName(release, site), service: member.name, port: port.target };
  const { acme } = site.web;
  if ((acme && !acme.dns) || site.hosts.some(({ facing }) => facing === "internet")) {
    member.note(
      `has no ingress route, since this site's web apps are reachable from the internet; for one, write \`page: ${onOneLine(page)}\``,
    );
    return undefined;
  }
  member.note(
    `port ${port.target} is assumed to be its web app, and must serve plain HTTP; if not, correct \`page\``,
  );
  if (port.local)
    member.note(
      `port ${port.published ?? port.target} was open only on the machine itself; the ingress route opens it to other machines`,
    );
  return page;
}

function freeName(wanted: string, { releases, web }: Site): string {
  const taken = [...releases.map(({ page }) => page), ...(web?.pages ?? [])].map((it) => it?.name);
  let name = wanted;
  for (let n = 2; taken.includes(name); n += 1) name = `${wanted}-${n}`;
  return name;
}
