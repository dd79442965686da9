import { isNode, type Site } from "#inventory/site";
import { sha256 } from "#provider/text";
import type { ComponentFault } from "../../common/refuse";
import { planAddresses } from "../service-addresses/plan";
import { exposedPorts, servicesAtAddress } from "./exposed-ports";
import { bypassingPorts, portsLeftOut } from "./logins";

/**
 * A Service that Croft adds to route traffic from outside the cluster to the pods behind one of the
 * release's own.
 */
export type ServicePlan = { readonly service: string } & (
  | {
      /** The Service's TCP ports, by exposed port. */
      readonly ports: Readonly<Record<string, number>>;
      /** Mesh addresses. */
      readonly nodes: readonly string[];
      /** The exposed ports that lead around a login. @default absent: none */
      readonly withoutLogin?: readonly number[];
    }
  | {
      readonly address: string;
      /** The TCP ports that it leaves out, since they are behind a login. @default absent: none */
      readonly except?: readonly number[];
      /** @default absent: "Cluster" */
      readonly externalTrafficPolicy?: "Local";
      /**
       * With "Local", the nodes from which a pod cannot serve the address. @default absent: none
       */
      readonly away?: readonly string[];
    }
);

/** The Services that Croft adds for a release, by name. A port with a `nodePort` needs none. */
export function planServices(
  site: Site,
  release: Site["releases"][number],
): Record<string, ServicePlan> {
  const { name, address } = release;
  const nodes = site.hosts.filter(isNode).map(({ meshAddress }) => meshAddress);
  const exposed = exposedPorts(name, release).filter(({ nodePort }) => nodePort === undefined);
  const bypassing = bypassingPorts(site, release).map(({ port }) => port);
  const planned: Record<string, ServicePlan> = {};
  for (const { service } of exposed) {
    const its = exposed.filter((other) => other.service === service);
    const ports = Object.fromEntries(its.map(({ port, servicePort }) => [port, servicePort]));
    const withoutLogin = bypassing.filter((port) => port in ports);
    planned[nameOf("ports", service)] = {
      service,
      ports,
      nodes,
      ...(withoutLogin.length > 0 && { withoutLogin }),
    };
  }
  if (address !== undefined)
    for (const service of servicesAtAddress(name, release)) {
      const except = portsLeftOut(site, release, service);
      planned[nameOf("address", service)] = {
        service,
        address,
        ...(except.length > 0 && { except }),
        ...policyOf(site, release),
      };
    }
  return planned;
}

/**
 * What clients outside the cluster reach through these Services: "port 22", "the ports of git at
 * 192.168.1.240".
 */
export function openingsOf(planned: Readonly<Record<string, ServicePlan>>): string[] {
  return Object.values(planned).flatMap((plan) =>
    "address" in plan
      ? `the ports of ${plan.service} at ${plan.address}`
      : Object.keys(plan.ports).map(
          (port) =>
            `port ${port}${plan.withoutLogin?.includes(Number(port)) ? ", without the login" : ""}`,
        ),
  );
}

/** What an address leaves out: "port 80 at 192.168.1.240". */
export function closingsOf(planned: Readonly<Record<string, ServicePlan>>): string[] {
  return Object.values(planned).flatMap((plan) =>
    "address" in plan ? (plan.except ?? []).map((port) => `port ${port} at ${plan.address}`) : [],
  );
}

function policyOf(site: Site, { externalTrafficPolicy }: Site["releases"][number]) {
  if (externalTrafficPolicy === undefined) return {};
  const { away } = planAddresses(site)!;
  return { externalTrafficPolicy, ...(away.length > 0 && { away }) };
}

/** A DNS label, however long the Service's is. */
function nameOf(purpose: string, service: string): string {
  const name = `croft-${purpose}-${service}`;
  return name.length <= 63 ? name : `${name.slice(0, 54)}-${sha256(name).slice(0, 8)}`;
}

/**
 * Faults for exposed Services that the chart does not have, which is known once Helm has rendered
 * it.
 * @param objects names by kind and version, as the release reports them:
 * `{ "Service/v1": ["wiki/wiki"] }`
 */
export function missingServiceFaults(
  release: string,
  planned: Readonly<Record<string, ServicePlan>>,
  objects: Readonly<Record<string, readonly string[]>>,
): ComponentFault[] {
  const services = (objects["Service/v1"] ?? []).map((name) => name.slice(name.indexOf("/") + 1));
  return Object.values(planned).flatMap((service) => {
    if (services.includes(service.service)) return [];
    const [field, line] =
      "address" in service
        ? ["address", `atAddress: [${services[0]}]`]
        : ["expose", `service: ${services[0]}`];
    const known =
      services.length === 0
        ? "none; remove this"
        : `only ${services.join(" and ")}; write one like \`${line}\``;
    const reason = `${service.service} is not a Service of the release's chart, which has ${known}`;
    return [{ path: `releases.${release}.${field}`, reason }];
  });
}
