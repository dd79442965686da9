import type { Service } from "./compose/service";
import { withoutGaps } from "./compose/variables";

/** A route that a service's Traefik or Caddy labels configure. */
export interface Route {
  /** "wiki.example.org"; empty if they name none. */
  readonly host: string;
  readonly port: number | undefined;
  /** "/wiki" */
  readonly path: string | undefined;
  /** Whether the proxy removed that path from requests. */
  readonly strips: boolean;
  /** Whether the proxy may have restricted access. */
  readonly guarded: boolean;
}

/** Includes the Swarm labels under `deploy`. */
export function labelsOf({ labels, deploy }: Service): (readonly [string, string])[] {
  return Object.entries({ ...deploy?.labels, ...labels }).map(([name, value]) => [
    name,
    withoutGaps(value ?? ""),
  ]);
}

/** Labels that the release's `page` replaces. */
export const pageLabel =
  /^(caddy(\.reverse_proxy)?|traefik\.(enable|port|frontend\.rule|docker\.network|http\.routers\.[^.]+\.(rule|entrypoints|service|tls.*)|http\..*\.server\.port))$/i;

/** Each once: the routers for HTTP and for HTTPS usually have the same rule. */
export function routesOf(service: Service): Route[] {
  const labels = labelsOf(service);
  const values = (pattern: RegExp) =>
    labels.filter(([name]) => pattern.test(name)).map(([, value]) => value);
  const label = (wanted: string) =>
    labels.find(([name]) => name.toLowerCase() === wanted.toLowerCase())?.[1];
  const numberIn = (text = "") => Number(/(\d+)\W*$/.exec(text)?.[1]) || undefined;
  const [usualPort] = values(/^(traefik\.(http\..*\.server\.)?port|caddy\.reverse_proxy)$/i);
  const middlewares = values(/^traefik\.http\.routers\..*\.middlewares$/).flatMap((list) =>
    list.split(","),
  );
  // A middleware may be defined in another file, so only its name can show that it is harmless.
  const guarded =
    middlewares.some(
      (middleware) =>
        middleware && !/redirect|https|header|hsts|compress|gzip|prefix|strip/i.test(middleware),
    ) ||
    values(
      /^(caddy|traefik)\..*(basic_?auth|forward_?auth|auth\.basic|whitelist|allowlist|remote_ip)/i,
    ).length > 0;
  const strips =
    middlewares.some((middleware) => /strip/i.test(middleware)) ||
    values(/\.stripprefix/i).length > 0;
  const rules = labels.filter(
    ([name]) =>
      label("traefik.enable") !== "false" &&
      /^traefik\.(http\.routers\.[^.]+|frontend)\.rule$/i.test(name),
  );
  const routes = rules.flatMap(([name, rule]) => {
    const backend = label(name.replace(/rule$/i, "service"))?.split("@")[0];
    const port = label(`traefik.http.services.${backend}.loadbalancer.server.port`) ?? usualPort;
    const host = /Host(?:\( *[`"]|:)([\w.-]*)/.exec(rule)?.[1] ?? "";
    const paths = [...rule.matchAll(/(?<!! *)Path(?:Prefix)?\([`"](\/[^`"]*?)\/?[`"]/g)];
    return (paths.length > 0 ? paths.map(([, value]) => value) : ["/"]).map((path) => ({
      host,
      port: numberIn(port),
      path: path === "/" ? undefined : path,
    }));
  });
  const caddy = label("caddy");
  if (routes.length === 0 && caddy) {
    const host = /^(?:\w+:\/\/)?([\w.-]*)/.exec(caddy)![1]!;
    routes.push({ host, port: numberIn(usualPort), path: undefined });
  }
  const distinct = new Map(routes.map((route) => [`${route.host}${route.path ?? ""}`, route]));
  return [...distinct.values()].map((route) => ({ ...route, strips, guarded }));
}
