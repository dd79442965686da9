import { apiPort } from "../../inventory/api-port";
import { type Host, type Site, withRole } from "../../inventory/site";
import { sha256, bracketed } from "../../provider/text";

/**
 * The name that all kubelets and control planes use for the API. It is in /etc/hosts of every
 * managed host.
 */
export function apiName(site: Pick<Site, "name">): string {
  return `api.${site.name}.internal`;
}

/**
 * The mesh addresses that `apiName` resolves to on one host, in the order in which kubelet, kubeadm
 * and kubectl try them when one refuses or does not answer. They are the load balancers', or the
 * control planes' on a site without balancers or with all of them on the internet: nodes at home
 * must not lose the API when their internet connection is down.
 *
 * Each host has its own order, which spreads the load and limits the effect of losing one. A host
 * that is in the list itself comes first, so that a control plane is not cut off by what happens to
 * the others.
 */
export function apiMeshAddresses(site: Site, host: Host): readonly string[] {
  const controlPlanes = withRole(site, "control-plane");
  const away = apiEndpoints(site).every(facesInternet) && !controlPlanes.every(facesInternet);
  return (away ? controlPlanes : apiEndpoints(site))
    .map((endpoint) => ({ endpoint, rank: endpoint === host ? "" : rank(host, endpoint) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ endpoint }) => endpoint.meshAddress);
}

function facesInternet({ facing }: Host): boolean {
  return facing === "internet";
}

/**
 * Depends on the two names only, so adding or removing an endpoint keeps the order of the others.
 */
function rank(host: Host, endpoint: Host): string {
  return sha256(`${host.name} ${endpoint.name}`);
}

/**
 * Balancers that proxy the API. One that is a control plane has an API server of its own at that
 * port.
 */
export function apiBalancers(site: Site): readonly Host[] {
  return withRole(site, "load-balancer").filter(({ roles }) => !roles.includes("control-plane"));
}

function apiEndpoints(site: Site): readonly Host[] {
  const balancers = apiBalancers(site);
  return balancers.length > 0 ? balancers : withRole(site, "control-plane");
}

/** How the workstation, which is not in the mesh, reaches the API. */
export interface WorkstationApi {
  /** "https://192.0.2.1:6443" */
  readonly server: string;
  /** Name in its certificate. @default absent: the certificate holds the address in `server` */
  readonly serverName?: string;
}

/**
 * The API server for the workstation's kubeconfig, which can hold only one. The first that exists
 * of:
 *
 * - the nearest balancer (control plane on a site without balancers), if the workstation can
 *   connect to it
 * - another balancer that it can connect to, then such a control plane
 * - the nearest one's mesh address, for which the workstation must be a member of the mesh
 *
 * While that host is down, `kubectl --server` takes the URL of another.
 */
export function apiForWorkstation(site: Site): WorkstationApi | undefined {
  const endpoint = nearest(apiEndpoints(site));
  if (endpoint === undefined) return undefined;
  if (isReachable(endpoint)) return { server: urlOf(endpoint.address) };
  const nearestReachable = (hosts: readonly Host[]) => {
    const host = nearest(hosts.filter(isReachable));
    // A host at home that is declared offline is no better than a present one on the internet.
    return host?.state === endpoint.state ? host : undefined;
  };
  const home = nearestReachable(apiEndpoints(site));
  if (home !== undefined) return { server: urlOf(home.address) };
  const behind = nearestReachable(withRole(site, "control-plane"));
  return behind === undefined
    ? { server: urlOf(endpoint.meshAddress) }
    : { server: urlOf(behind.address), serverName: apiName(site) };
}

/**
 * The same for the user's kubeconfig, which gets the virtual IP if the site has one. All
 * certificates hold the API's name.
 */
export function apiForPeople(site: Site): WorkstationApi | undefined {
  const { address } = site.kubernetes ?? {};
  return address === undefined
    ? apiForWorkstation(site)
    : { server: urlOf(address), serverName: apiName(site) };
}

/**
 * Whether the workstation can use a host's own address. Hosts that face the internet serve the API
 * to the mesh only.
 */
function isReachable({ facing, jump }: Host): boolean {
  return facing === "home" && jump === undefined;
}

function urlOf(address: string): string {
  return `https://${bracketed(address)}:${apiPort}`;
}

/**
 * Other URLs at which the workstation may reach the API, sorted: those of balancers and control
 * planes at home, since hosts that face the internet serve the API to the mesh only. One that is
 * declared offline does no harm while others answer. All certificates hold the API's name.
 */
export function otherApiUrls(site: Site): readonly string[] {
  const hosts = [...withRole(site, "load-balancer"), ...withRole(site, "control-plane")];
  const urls = hosts.filter(({ facing }) => facing === "home").map(({ address }) => urlOf(address));
  const first = apiForWorkstation(site)?.server;
  return [...new Set(urls)].filter((url) => url !== first).sort();
}

/**
 * The host that the workstation should use: preferably not declared offline, and not behind a jump
 * host.
 */
export function nearest(hosts: readonly Host[]): Host | undefined {
  const present = hosts.filter(({ state }) => state === "present");
  const some = present.length > 0 ? present : hosts;
  return some.find(({ jump }) => jump === undefined) ?? some[0];
}
