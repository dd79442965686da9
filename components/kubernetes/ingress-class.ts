/** Name of Traefik's objects, and the class of the Ingresses that it serves. */
export const traefik = "croft-web";

/** The prefix of the annotations that configure the routers of an Ingress. */
export const routerAnnotation = "traefik.ingress.kubernetes.io/router";

/** With the value "internet", an Ingress that is no part of the inventory is public. */
export const audienceAnnotation = "croft.internal/from";

/**
 * The entry point of Traefik that only a tunnel's connector uses. Its Service has the same name.
 */
export const tunnelEntryPoint = { name: "tunnel", port: 8444 };

/**
 * The entry points of a route. Over plain HTTP, every client has a load balancer's address, and the
 * path /.well-known would take the ACME challenges.
 */
export const entryPointsOf = (throughTunnel = false): string[] =>
  throughTunnel ? ["https", tunnelEntryPoint.name] : ["https"];

/**
 * Traefik's middlewares for a route with a login, in order. The first removes the headers with
 * which a login service names the user.
 * @param exempt whether it is for the paths that need no login
 */
export function loginMiddlewares(
  authentication: { readonly users: unknown } | { readonly headers: readonly string[] } | undefined,
  exempt = false,
): string[] {
  const trustsHeaders =
    authentication && "headers" in authentication && authentication.headers.length > 0;
  return [...(trustsHeaders ? ["anonymous"] : []), ...(exempt ? [] : ["login"])];
}
