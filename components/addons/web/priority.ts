import type { Route } from "./plan";

/**
 * The priority from which on Croft's restricted routes rank. It is far above the 32-bit numbers
 * that charts write in their annotations, and below the 64-bit limit of Traefik.
 * @see doc.traefik.io, "Rules & Priority"
 */
export const reservedPriority = 10 ** 15;

/** Whether a route refuses some clients. */
export const isRestricted = ({ from, login }: Route): boolean =>
  from === "home" || login !== undefined;

/**
 * By default, a router's priority is the length of its rule. A restricted route ranks above every
 * foreign Ingress, which would otherwise serve its paths to everybody, and so do Croft's routes
 * below its path. Other routes leave longer paths to foreign Ingresses.
 * @param routes all routes of the site
 */
export function priorityOf(route: Route, routes: readonly Route[]): number {
  const prefixOf = ({ host, path = "" }: Route) => `${host}${path}/`;
  const isReserved = routes.some(
    (other) => isRestricted(other) && prefixOf(route).startsWith(prefixOf(other)),
  );
  const rule = `Host("${route.host}") && PathPrefix("${route.path ?? ""}/")`;
  return (isReserved ? reservedPriority : 0) + rule.length;
}
