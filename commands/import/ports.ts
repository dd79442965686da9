import { exposedPorts } from "../../components/addons/ports/exposed-ports";
import type { Site } from "../../inventory/site";
import { refusal } from "./compose/files";
import type { Project } from "./compose/load";
import type { Port, Service } from "./compose/service";
import { imageName, type Member } from "./members";
import { routesOf } from "./routes";

/**
 * Images that discover devices, or are discovered, by broadcasts, which a published port does not
 * carry.
 */
const broadcasting =
  /home-?assistant|homebridge|esphome|matter|plex|pihole|adguard|unifi|syncthing|dlna|scrypted|tailscale/;

/** Images that often run on the host network, but need only this port. */
const usualPorts = new Map(
  Object.entries({
    sonarr: 8989,
    radarr: 7878,
    lidarr: 8686,
    prowlarr: 9696,
    bazarr: 6767,
    jackett: 9117,
    jellyfin: 8096,
  }),
);

/** "53/udp" or 80, as the inventory has it. */
export const describePort = ({ target, udp }: Pick<Port, "target" | "udp">) =>
  udp ? `${target}/udp` : target;

/** The ports on which clients reached a service. None if it stays on the host network. */
export function publishedBy(service: Service): Port[] {
  const { ports = [], expose = [], image = "" } = service;
  if (service.network_mode !== "host") return ports;
  if (broadcasting.test(image)) return [];
  const target = routesOf(service)[0]?.port ?? usualPorts.get(imageName(service));
  const named = [...ports, ...expose];
  const all = named.length === 0 && target ? [{ target, udp: false }] : named;
  return all.map((port) => ({ ...port, published: port.target, local: false }));
}

/** Whether it used the host network, and publishing ports cannot replace that. */
export const keepsHostNetwork = (service: Service) =>
  service.network_mode === "host" && publishedBy(service).length === 0;

/** The release of the site that exposes a TCP port. */
export const releaseAt = (port: number, { releases }: Site) =>
  releases
    .flatMap((release) => exposedPorts(release.name, release))
    .find((candidate) => candidate.port === port)?.release;

/** The error message for a published port that is already taken. */
export function portFault({ key }: Member, port: Port, other: string, { fault }: Project): string {
  const number = port.published ?? port.target;
  const instead = `${number + (number > 55535 ? -10000 : 10000)}:${describePort(port)}`;
  return fault(
    ["services", key, "ports"],
    `${describePort({ ...port, target: number })} is already published by ${other}; write another, like "${instead}"`,
  );
}

/** @throws UsageError if two containers publish the same port */
export function refuseDoublePorts(members: readonly Member[], project: Project): void {
  const owners = new Map<string, Member>();
  const faults = members.flatMap((member) =>
    publishedBy(member.service).flatMap((port) => {
      if (port.published === undefined) return [];
      const key = `${port.published} ${port.udp}`;
      const owner = owners.get(key) ?? member;
      owners.set(key, owner);
      return owner === member ? [] : [portFault(member, port, `services.${owner.key}`, project)];
    }),
  );
  if (faults.length > 0) throw refusal(faults);
}
