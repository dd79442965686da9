/** Name of Traefik's objects, and the class of the Ingresses that it serves. */
export const traefik = "croft-web";

/** The prefix of the annotations that configure the routers of an Ingress. */
export const routerAnnotation = "traefik.ingress.kubernetes.io/router";

/**
 * Traefik's middlewares for a route with a login, in order. The first removes the headers with which a login service names the user.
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
