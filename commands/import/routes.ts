import type { Service } from "./compose/service";
import { withoutGaps } from "./compose/variables";

/** The route that a service's Traefik or Caddy labels configure. */
export interface Route {
  /** "wiki.example.org"; empty if they name none. */
  readonly host: string;
  readonly port: number | undefined;
  /** "/wiki" */
  readonly path: string | undefined;
  /** Whether the proxy may have restricted access. */
  readonly guarded: boolean;
}

/** Includes the Swarm labels under `deploy`. */
export function labelsOf({ labels, deploy }: Service): (readonly [string, string])[] {
  return Object.entries({ ...deploy?.labels, ...labels }).map(([name, it]) => [
    name,
    withoutGaps(it ?? ""),
  ]);
}

/** Labels that the release's `page` replaces. */
export const pageLabel =
  /^(caddy(\.reverse_proxy)?|traefik\.(enable|port|frontend\.rule|docker\.network|http\.routers\.[^.]+\.(rule|entrypoints|service|tls.*)|http\..*\.server\.port))$/i;

/** Undefined if it has none. */
export function routeOf(service: Service): Route | undefined {
  const labels = labelsOf(service);
  const values = (pattern: RegExp) =>
    labels.filter(([name]) => pattern.test(name)).map(([, it]) => it);
  const [enabled] = values(/^traefik\.enable$/);
  const [rule] =
    enabled === "false" ? [] : values(/^traefik\.(http\.routers\.[^.]+|frontend)\.rule$/i);
  const [caddy] = values(/^caddy$/);
  if (rule === undefined && !caddy) return undefined;
  const [port = ""] = values(/^(traefik\.(http\..*\.server\.)?port|caddy\.reverse_proxy)$/i);
  const host =
    rule === undefined
      ? /^(?:\w+:\/\/)?([\w.-]*)/.exec(caddy!)
      : /Host(?:\( *[`"]|:)([\w.-]*)/.exec(rule);
  const middlewares = values(/^traefik\.http\.routers\..*\.middlewares$/).flatMap((it) =>
    it.split(","),
  );
  return {
    host: host?.[1] ?? "",
    port: Number(/(\d+)\W*$/.exec(port)?.[1]) || undefined,
    path: /Path(?:Prefix)?\([`"](\/[^`"]+)/.exec(rule ?? "")?.[1],
    // A middleware may be defined in another file, so only its name can show that it is harmless.
    guarded:
      middlewares.some(
        (it) => it && !/redirect|https|header|hsts|compress|gzip|prefix/i.test(it),
      ) ||
      values(
        /^(caddy|traefik)\..*(basic_?auth|forward_?auth|auth\.basic|whitelist|allowlist|remote_ip)/i,
      ).length > 0,
  };
}
