import { stringify } from "yaml";
import { entryPointsOf } from "../../kubernetes/ingress-class";
import type { Authentication } from "./access-schema";
import { defaultGuard } from "./foreign/ingresses";
import type { OutsidePlan } from "./plan";
import { isRestricted, priorityOf } from "./priority";
import { outsideRoutes, traefik } from "./render";
import { exemptPattern, middlewaresOf } from "./render-access";
import { refusal } from "./render-tunnel";

type App = OutsidePlan["pages"][number];

/**
 * The ConfigMap with the middleware `home`, and with Traefik's routes to web apps outside the
 * cluster. An Ingress can neither define a middleware nor skip the verification of a backend's
 * certificate.
 * @see doc.traefik.io, "Routing Configuration", "File"
 */
export function renderOutside(
  { pages, home, hasStartPage, hasTunnel }: OutsidePlan,
  authentication?: Authentication,
) {
  const serviceOf = ({ name, url }: App) =>
    [name, { loadBalancer: { servers: [{ url }], serversTransport: "device" } }] as const;
  // Traefik refuses a file with an empty section.
  const ifAny = <Section>(section: Section) => (pages.length > 0 ? section : undefined);
  const http = {
    routers: ifAny(
      Object.fromEntries(pages.flatMap((app) => routersOf(app, authentication, hasTunnel))),
    ),
    services: ifAny(Object.fromEntries(pages.map(serviceOf))),
    middlewares: {
      home: { ipAllowList: { sourceRange: home } },
      [defaultGuard]: { chain: { middlewares: ["home"] } },
      // No connection comes from this address.
      ...(hasTunnel && { [refusal]: { ipAllowList: { sourceRange: ["255.255.255.255/32"] } } }),
      // Otherwise a browser would show an old start page for a tenth of its age.
      ...(hasStartPage && {
        uncached: { headers: { customResponseHeaders: { "Cache-Control": "no-cache" } } },
      }),
    },
    // No public CA issues certificates for private addresses.
    serversTransports: ifAny({ device: { insecureSkipVerify: true } }),
  };
  return {
    metadata: { name: outsideRoutes.name, namespace: traefik },
    data: { "pages.yaml": stringify({ http }) },
  };
}

/** By name. That of the exempt paths ranks higher. */
function routersOf(
  app: App,
  authentication: Authentication | undefined,
  hasTunnel = false,
): [string, object][] {
  const { name, host, login } = app;
  const router = (condition: string, middlewares: readonly string[]) => ({
    entryPoints: entryPointsOf(hasTunnel && app.from === "internet"),
    rule: `Host(\`${host}\`)${condition}`,
    service: name,
    ...(isRestricted(app) && { priority: priorityOf(app, [app]) + (condition ? 1 : 0) }),
    ...(middlewares.length > 0 && { middlewares }),
  });
  const own: [string, object] = [name, router("", middlewaresOf(app, authentication))];
  if (login?.except === undefined) return [own];
  const condition = ` && PathRegexp(\`${exemptPattern(login.except)}\`)`;
  return [own, [`${name}_exempt`, router(condition, middlewaresOf(app, authentication, true))]];
}
