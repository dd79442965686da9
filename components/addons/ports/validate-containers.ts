import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { endsBecause, found } from "../../releases/validate/drafts";
import { type DraftPage, draftPages } from "../../releases/schema/page";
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

/** "1883" and "53/udp", by container that keeps running. Undefined if they are a chart's, or if a port was refused. */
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

/** Ports and addresses that lead to no container. Unlike a chart's Services, these are known from the inventory. */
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
