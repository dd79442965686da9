import type { DraftHost } from "#inventory/draft";
import { isPrivate, isPublic, parseAddress } from "#inventory/network";
import type { Site } from "#inventory/site";

/** What a site or a draft says about its connection to the internet. */
interface Connection {
  readonly hosts: readonly Pick<DraftHost, "roles" | "facing" | "address" | "ssh">[];
  /** `mesh.endpoint` */
  readonly endpoint: string | undefined;
  /** Whether its certificates need HTTP-01 challenges, or `web.fromInternet` lists a web app. */
  readonly expectsVisitors: boolean;
  /** `web.tunnel` */
  readonly tunnel: string | undefined;
}

export const isRentedBalancer = ({ roles, facing }: Connection["hosts"][number]): boolean =>
  facing === "internet" && roles.includes("load-balancer");

/**
 * Whether requests from the internet may arrive at Traefik, as far as the inventory shows. Croft
 * cannot see the router.
 */
export function hasWayIn({ hosts, endpoint, expectsVisitors, tunnel }: Connection): boolean {
  const hasPublicAddress = hosts.some(
    ({ facing, address = "", ssh = "" }) =>
      facing === "home" && (isPublic(address) || (!parseAddress(address) && isPrivate(ssh))),
  );
  return (
    hosts.some(isRentedBalancer) ||
    (endpoint ?? tunnel) !== undefined ||
    hasPublicAddress ||
    expectsVisitors
  );
}

export function connectionOf({ hosts, mesh, web }: Site): Connection {
  const { acme, pages = [] } = web ?? {};
  const expectsVisitors = (!!acme && !acme.dns) || pages.some(({ from }) => from === "internet");
  return { hosts, endpoint: mesh.endpoint?.address, expectsVisitors, tunnel: web?.tunnel };
}
