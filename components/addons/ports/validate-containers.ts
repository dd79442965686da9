import { stemOf } from "#inventory/address-range";
import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { isTainted } from "#inventory/site";
import { podOf } from "../../releases/containers/containers";
import { draftContainers, endsBecause, found } from "../../releases/validate/drafts";
import { type DraftPage, draftPages } from "../../releases/schema/page";
import { announcers } from "../service-addresses/plan";
import { exposedPorts, servicesAtAddress } from "./exposed-ports";

interface Container {
  readonly ports?: readonly (number | string | undefined)[] | undefined;
  readonly runBefore?: string | undefined;
  readonly schedule?: string | undefined;
}

/** What decides the Services of a release from images. */
interface FromImages extends Container {
  readonly image?: string | undefined;
  readonly build?: unknown;
  readonly programs?: Readonly<Record<string, Container | undefined>> | undefined;
}

/**
 * "1883" and "53/udp", by container that keeps running. Undefined if they are a chart's, or if a
 * port was refused.
 */
function portsByContainer(
  name: string,
  release: FromImages,
  pages: readonly DraftPage[],
): Map<string, string[]> | undefined {
  const { image, build, programs = (image ?? build) ? { [name]: release } : {} } = release;
  const all = Object.entries(programs).filter(([, container]) => !endsBecause(container));
  if (all.length === 0 || all.some(([, container]) => container?.ports?.includes(undefined)))
    return undefined;
  return new Map(
    all.map(([container, candidate]) => {
      const served = pages.filter(({ service = name }) => service === container);
      const ports = [...(candidate?.ports ?? []), ...served.map(({ port }) => port)];
      return [container, ports.flatMap((port) => port?.toString().replace("/tcp", "") ?? [])];
    }),
  );
}

/**
 * Ports and addresses that lead to no container. Unlike a chart's Services, these are known from
 * the inventory.
 */
export function deadEndFindings({ inventory, isRefused }: Draft): Finding[] {
  return Object.entries(inventory.releases ?? {}).flatMap(([name, release = {}]) => {
    const at: Path = ["releases", name];
    const configs = release.programs ? Object.values(release.programs) : [release];
    const hasJobs =
      release.chart === undefined && configs.some((config) => config?.schedule !== undefined);
    if (hasJobs && configs.every((config) => endsBecause(config)))
      return ["expose", "address"].flatMap((field) =>
        found(
          [...at, field],
          field in release && "leads to no container that keeps running; remove this",
        ),
      );
    const pages = draftPages(name, release);
    const containers = portsByContainer(name, release, pages);
    const unsure =
      isRefused([...at, "ports"]) ||
      isRefused([...at, "page"]) ||
      pages.some(({ port }) => port === undefined);
    if (containers === undefined || unsure) return [];
    const [some] = [...containers].find(([, ports]) => ports.length > 0) ?? containers.keys();
    const unknown = (service: string, line: string) => {
      const why = endsBecause(release.programs?.[service]) ?? "is not a container of this release";
      return `${service} ${why}; write one like \`${line}\``;
    };
    const exposed = exposedPorts(name, release);
    const ofPorts = exposed.flatMap(({ service, servicePort, nodePort, path }): Finding[] => {
      if (nodePort !== undefined)
        return [{ path: [...path, "nodePort"], reason: "is for charts; remove this" }];
      const ports = containers.get(service);
      if (ports?.includes(String(servicePort))) return [];
      const reason =
        ports === undefined
          ? unknown(service, `service: ${some}`)
          : ports.includes(`${servicePort}/udp`)
            ? `${servicePort} is a UDP port of ${service}, and \`expose\` is for TCP; remove \`expose\`, and give the release an \`address\``
            : `${service} has no port ${servicePort}; add it to its \`ports\``;
      return [{ path: [...path, "port"], reason }];
    });
    if (ofPorts.length > 0 || release.address === undefined) return ofPorts;
    return servicesAtAddress(name, release).flatMap((service): Finding[] => {
      const ports = containers.get(service);
      if (ports?.length) return [];
      const reason = ports
        ? `${service} has no ports to expose; add them as its \`ports\``
        : unknown(service, `atAddress: [${some}]`);
      return [{ path: [...at, "address"], reason }];
    });
  });
}

/**
 * What keeps `externalTrafficPolicy` from working. A chart's selectors, and where its pods run, are
 * checked when the Services are created.
 */
export function policyFindings(draft: Draft): Finding[] {
  const containers = draftContainers(draft);
  return Object.entries(draft.inventory.releases ?? {}).flatMap(([name, release = {}]) => {
    const { address, externalTrafficPolicy } = release;
    const path = ["releases", name, "externalTrafficPolicy"];
    if (externalTrafficPolicy === undefined || draft.isRefused(["releases", name, "address"]))
      return [];
    if (address === undefined)
      return found(path, "is for a release with an `address`; remove this");
    if (externalTrafficPolicy === "Cluster") return [];
    const configs = Object.fromEntries(
      containers
        .filter((container) => container.release === name)
        .map((container) => [container.name, container.config]),
    );
    const [first = name, ...others] = servicesAtAddress(name, release).filter((container) =>
      Object.hasOwn(configs, container),
    );
    const pod = podOf(first, configs);
    const apart = others.find((container) => podOf(container, configs) !== pod);
    if (apart !== undefined)
      return found(
        path,
        `${first} and ${apart} run in different pods, so they cannot share an address with Local; ` +
          `write \`atAddress: [${first}]\`, or remove this`,
      );
    const container =
      release.chart === undefined ? { name: pod, host: configs[pod]?.host } : undefined;
    return placementFindings(draft, address, container).map((finding) => ({ ...finding, path }));
  });
}

/**
 * With Local, only a node in the address's network that runs one of the pods announces it.
 * @param container the one that decides where the pod runs; undefined for a chart
 */
function placementFindings(
  { hosts, rolesKnown }: Draft,
  address: string,
  container: { readonly name: string; readonly host: string | undefined } | undefined,
): Omit<Finding, "path">[] {
  if (!rolesKnown) return [];
  const atHome = announcers(hosts, stemOf(address)!);
  const workers = hosts.filter(({ roles }) => roles.includes("worker"));
  const near = workers.find((host) => atHome.includes(host));
  const away = workers.filter((host) => !atHome.includes(host));
  const rule = `with Local, ${address} answers only from a pod on a node in its network`;
  // An address outside the home network is reported as such.
  if (away.length === 0 || atHome.length === 0) return [];
  if (near === undefined) return [{ reason: `${rule}, and no worker is there; remove this` }];
  // A chart's values may keep its pods at home.
  if (container === undefined) return [];
  const { name, host } = container;
  const advice = `write \`host: ${near.name}\` for the container ${name}`;
  if (host !== undefined)
    return away.some((candidate) => candidate.name === host)
      ? [{ reason: `${rule}, and ${host} is not; ${advice}, or remove this` }]
      : [];
  const open = away.find((host) => !isTainted(host));
  if (open === undefined) return [];
  const reason = `${rule}, but the pod may be scheduled on ${open.name}; ${advice}`;
  return [{ reason, warning: true }];
}
