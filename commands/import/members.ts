import { hostNetwork } from "../../components/releases/containers";
import { labelReason } from "../../inventory/schema/texts";
import { type Project, refusal } from "./compose/load";
import type { Service } from "./compose/service";
import { routeOf } from "./routes";

/** A Compose service that becomes a container of the release. */
export interface Member {
  /** Its name in the Compose file. */
  readonly key: string;
  /** The container's name. */
  readonly name: string;
  /** The container whose network namespace it shares; undefined if it has its own. */
  readonly leader: string | undefined;
  readonly service: Service;
  /** Adds a note about it to the report. */
  readonly note: (line: string) => void;
}

/** "my-db" for "My_DB" */
export const slug = (text: string) =>
  text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");

/** The closest valid name for a container or release. */
export function containerName(written: string): string {
  const name = slug(written);
  return /^\d/.test(name) || name === hostNetwork || labelReason(name) ? slug(`app-${name}`) : name;
}

/** "sonarr" for "lscr.io/linuxserver/sonarr:4" */
export const imageName = ({ image = "" }: Service) => image.split("/").at(-1)!.split(/[:@]/)[0]!;

export const isDockerSocket = (path = "") => /\/(docker|podman)\.sock$/.test(path);

/** The services that can run in a cluster. The others get a note. @throws UsageError if there is none, or names collide */
export function membersOf(project: Project, note: (key: string, line: string) => void): Member[] {
  const members: Member[] = [];
  const faults: string[] = [];
  const { services } = project.file;
  for (const [key, service] of Object.entries(services)) {
    const leader = leaderOf(service, project);
    // On its own, its traffic would bypass the VPN whose network it shared.
    const orphan = leader !== undefined && (!services[leader] || unfitReason(leader, project));
    const reason =
      unfitReason(key, project) ??
      (orphan && `it has the network of ${leader}, which is not imported`);
    if (reason) {
      note(key, `left out: ${reason}`);
      faults.push(project.fault(["services", key], reason));
      continue;
    }
    const name = containerName(key);
    const duplicate = members.find((other) => other.name === name);
    if (duplicate)
      throw refusal([
        project.fault(
          ["services", key],
          `would be called ${name}, as ${duplicate.key} is; rename one of the two`,
        ),
      ]);
    members.push({
      key,
      name,
      leader: leader && containerName(leader),
      service,
      note: (line) => note(key, line),
    });
  }
  if (members.length > 0) return members;
  throw refusal(
    faults.length > 0 ? faults : [project.fault(["services"], "is empty; name another file")],
  );
}

function leaderOf({ network_mode: mode = "" }: Service, { file }: Project): string | undefined {
  const [, kind, name] = /^(service|container):(.+)$/.exec(mode) ?? [];
  if (kind !== "container") return name;
  return Object.entries(file.services).find(([, it]) => it.container_name === name)?.[0] ?? name;
}

function unfitReason(key: string, { file: { services }, variables }: Project): string | undefined {
  const service = services[key]!;
  const { image, profiles = [], volumes = [], ports = [] } = service;
  const active = variables.get("COMPOSE_PROFILES")?.split(/ *, */) ?? [];
  if (profiles.length > 0 && ![...profiles, "*"].some((it) => active.includes(it)))
    return `its profile is off; COMPOSE_PROFILES=${profiles[0]} in .env switches it on`;
  if (!image || image.startsWith(":"))
    return "build" in service
      ? "it has `build:` and no image; build it, push it to a registry, and write `image:`"
      : "it has no image; write `image:`";
  if (volumes.some(({ source }) => isDockerSocket(source))) {
    if (/traefik|caddy|nginx-proxy/.test(imageName(service)))
      return "it needs docker.sock, and the site's own `web` does its work";
    // A dashboard is still useful without the Docker socket.
    const serves = ports.length > 0 || routeOf(service) !== undefined;
    if (!serves || /portainer|watchtower|dockge|dozzle|socket-proxy/.test(image))
      return "it needs docker.sock, and the site has no Docker";
  }
  if (
    volumes.some(({ source = "" }) => /^\/proc\/?$/.test(source)) ||
    /^(node-exporter|cadvisor)$/.test(imageName(service))
  )
    return "it monitors one machine through host mounts; the site's own `monitoring` covers all hosts";
  if (
    Object.values(services).some(
      (it) => it.depends_on?.[key]?.condition === "service_completed_successfully",
    )
  )
    return "it runs once and exits, but a release's containers are always restarted";
  return undefined;
}
