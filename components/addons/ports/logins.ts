/**
 * Only Traefik asks for a `login`, so every other way to the port behind one is closed, unless that
 * port is exposed by name.
 */
import { type Host, type Site, withRole } from "#inventory/site";
import type { PreparationOf } from "../../layer";
import type { ComponentFault } from "../../common/refuse";
import { loginsAround } from "../../releases/charts/ingress";
import type { ChartService } from "../../releases/charts/rendering";
import { type Backend, isSameBackend } from "../../releases/charts/routing";
import type { Release } from "../../releases/schema";
import { type ExposedPort, exposedPorts, servicesAtAddress } from "./exposed-ports";

/** A TCP port of a Service that leads to the backend of a route with a login. */
type LoginPort = ChartService["ports"][number] & { readonly service: string };

/**
 * Each container has a Service, and those of a pod share their ports. Of a chart that is not
 * rendered, only the routes are known.
 */
function servicesOf({ programs, rendering, pages }: Release): readonly ChartService[] {
  if (programs === undefined)
    return (
      rendering?.facts?.services ??
      pages.map(({ service, port }) => ({
        name: service,
        selector: {},
        ports: [{ name: "", port, target: port }],
      }))
    );
  return programs.map(({ name, pod, ports }) => ({
    name,
    selector: { pod },
    ports: ports.map(({ port, protocol }) => ({
      name: "",
      port,
      target: port,
      ...(protocol !== "TCP" && { isNotTcp: true as const }),
      ...(programs.some((leader) => leader.name === pod && leader.hostNetwork) && {
        hostPort: port,
      }),
    })),
  }));
}

function loginPorts(site: Site, release: Release): LoginPort[] {
  const { backends } = loginsAround(site, release);
  const services = servicesOf(release);
  return services
    .flatMap(({ name, ports }) => ports.map((port) => ({ ...port, service: name })))
    .filter((port) => !port.isNotTcp)
    .filter((port) => backends.some((backend) => isSameBackend(port, backend, services)));
}

function leadsTo(release: Release, exposed: ExposedPort, port: LoginPort): boolean {
  if (exposed.nodePort !== undefined) return exposed.nodePort === port.nodePort;
  const backend: Backend = { service: exposed.service, port: exposed.servicePort };
  return isSameBackend(backend, port, servicesOf(release));
}

/** The exposed ports that lead around a login. */
export function bypassingPorts(site: Site, release: Release): ExposedPort[] {
  const ports = loginPorts(site, release);
  return exposedPorts(release.name, release).filter((exposed) =>
    ports.some((port) => leadsTo(release, exposed, port)),
  );
}

/**
 * Every run repeats them, while the mark of a preview appears only once.
 * @param site with its charts rendered
 */
export const loginWarnings = (site: Site): string[] =>
  site.releases.flatMap((release) =>
    bypassingPorts(site, release).map(
      ({ port, from }) =>
        `releases.${release.name}.expose: port ${port} opens a web app to ${from === "internet" ? "the internet" : "the home network"} without its \`login\``,
    ),
  );

/** Those that only Traefik and the release's own clients may reach. */
function closedPorts(site: Site, release: Release): LoginPort[] {
  const exposed = exposedPorts(release.name, release);
  return loginPorts(site, release).filter(
    (port) => !exposed.some((entry) => leadsTo(release, entry, port)),
  );
}

/** The TCP ports of a Service that the release's `address` leaves out. */
export const portsLeftOut = (site: Site, release: Release, service: string): number[] =>
  closedPorts(site, release).flatMap((port) => (port.service === service ? port.port : []));

/**
 * The closed ports on which a release listens in a node's own network, and the nodes on which it
 * may.
 */
export function closedHostPorts(site: Site, release: Release): { host: Host; port: number }[] {
  return closedPorts(site, release).flatMap(({ service, hostPort }) => {
    if (hostPort === undefined) return [];
    const pod = release.programs?.find(({ name }) => name === service)?.pod;
    const chosen = release.programs?.find(({ name }) => name === pod)?.host;
    return withRole(site, "worker")
      .filter(({ name }) => (chosen ?? name) === name)
      .map((host) => ({ host, port: hostPort }));
  });
}

export const prepareLogins: PreparationOf = (site, { name }) => ({
  clusterOnlyPorts: site.releases
    .flatMap((release) => closedHostPorts(site, release))
    .flatMap(({ host, port }) => (host.name === name ? port : [])),
});

/** The ways around a login that Croft cannot close. @param site with its charts rendered */
export function loginFaults(site: Site): ComponentFault[] {
  return site.releases.flatMap((release) => {
    const services = servicesOf(release);
    const reasons = closedPorts(site, release).flatMap(({ service, port, hostPort }) => {
      const { isPublished, ports } = services.find(({ name }) => name === service)!;
      // The Service's own port may be Traefik's, or be taken on the node.
      const outer = 18_000 + (port % 1000);
      const intended = `If that port is to be open without the login, add \`expose: { port: ${outer}, service: ${service}, servicePort: ${port} }\``;
      if (isPublished)
        return `the chart's Service ${service} opens port ${port} to the home network without the login; make it a plain ClusterIP in \`values\`, and give the release an \`address\` if its other ports need one. ${intended}`;
      if (hostPort !== undefined && !site.firewall)
        return `port ${hostPort} of its node leads to ${service} without the login; remove \`firewall: false\`. ${intended}`;
      const isAtAddress =
        release.address && servicesAtAddress(release.name, release).includes(service);
      const areKnown = release.programs ?? release.rendering?.facts;
      return isAtAddress && areKnown && ports.length === portsLeftOut(site, release, service).length
        ? `all ports of ${service} are behind a login, which its \`address\` would lead around; remove that. ${intended}`
        : [];
    });
    return [...new Set(reasons)].map((reason) => ({ path: `releases.${release.name}`, reason }));
  });
}
