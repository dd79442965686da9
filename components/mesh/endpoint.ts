import type { Host, Site } from "../../inventory/site";

/**
 * The host that the router forwards the mesh's port to, whatever its state.
 * @returns undefined without `mesh.endpoint`
 */
export function endpointHostOf({ mesh: { endpoint }, hosts }: Site): Host | undefined {
  if (endpoint === undefined) return undefined;
  const atHome = hosts.filter(({ facing }) => facing === "home");
  return (
    atHome.find(({ name }) => name === endpoint.host) ??
    atHome.find(({ roles }) => roles.includes("load-balancer")) ??
    atHome[0]
  );
}

/** The other hosts behind the same router, which peers reach through that one. */
export function hostsBehindEndpoint(site: Site): Host[] {
  const first = endpointHostOf(site);
  return site.hosts.filter(
    (host) => first && host !== first && host.facing === "home" && host.behind === first.behind,
  );
}
