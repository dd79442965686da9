/** Who may open a web app, read back from the objects that configure Traefik. */
import { parse } from "yaml";
import type { Description } from "#provider/description";
import { urlOf } from "./plan";
import { type renderIngress, routerAnnotation } from "./render";
import { exemptPrefixes } from "./render-access";

/** One of Traefik's routers. */
export interface Router {
  readonly url: string;
  readonly middlewares: readonly string[];
  /** The paths that it takes past the login of another router. Empty for that one. */
  readonly exempt: readonly string[];
}

export type RouteIngress = ReturnType<typeof renderIngress>;

export function routerOfIngress({ metadata, spec }: RouteIngress): Router {
  const { host, http } = spec.rules[0]!;
  const { path, pathType } = http.paths[0]!;
  const annotation = metadata.annotations?.[`${routerAnnotation}.middlewares`] ?? "";
  return {
    url: urlOf({ host, ...(pathType === "Exact" && { path }) }),
    middlewares: annotation.split(",").map((name) => name.replace("@file", "")),
    exempt: exemptPrefixes(path),
  };
}

interface TraefikFile {
  readonly http?: {
    readonly routers?: Record<string, { rule: string; middlewares?: string[] }>;
    readonly middlewares?: { home?: { ipAllowList: { sourceRange: string[] } } };
  };
}

/** The routers to web apps outside the cluster, by name, and the networks that count as home. */
export function parseOutside(text = "{}") {
  const { routers = {}, middlewares: defined } = (parse(text) as TraefikFile).http ?? {};
  const byName = new Map<string, Router>();
  for (const [name, { rule, middlewares = [] }] of Object.entries(routers)) {
    const host = /Host\(`(.*?)`\)/.exec(rule)![1]!;
    byName.set(name, { url: urlOf({ host }), middlewares, exempt: exemptPrefixes(rule) });
  }
  return { routers: byName, home: defined?.home?.ipAllowList.sourceRange };
}

/** The stack's `exposure` has the same words, so that a preview says it once. */
export const describePublication = (url: string, hasLogin: boolean): Description => ({
  verb: "publish",
  object: `${url} to the internet${hasLogin ? "" : ", without a login"}`,
  effect: "exposes",
});

/** What a router admits that it did not. @param before undefined if it is new */
export function describeWidenings(before: Router | undefined, after: Router): Description[] {
  const { url, middlewares } = after;
  const loses = (name: string) => before?.middlewares.includes(name) && !middlewares.includes(name);
  const exempt = after.exempt.filter((path) => !before?.exempt.includes(path));
  const widenings = exempt.map((path): Description => ({
    verb: "exempt",
    object: `${path} from the login of ${url}`,
    effect: "exposes",
  }));
  // The other router of the web app tells the rest.
  if (after.exempt.length > 0) return widenings;
  if (loses("login"))
    widenings.push({ verb: "remove", object: `the login of ${url}`, effect: "exposes" });
  if (loses("home")) widenings.push(describePublication(url, middlewares.includes("login")));
  return widenings;
}
