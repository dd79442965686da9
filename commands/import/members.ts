import { hostNetwork } from "../../components/releases/containers";
import { labelReason } from "../../inventory/schema/texts";
import { type Project, refusal } from "./compose/load";
import type { Service } from "./compose/service";
import { routeOf } from "./routes";

/** A service that becomes a program. */
export interface Member {
  /** Its name in the Compose file. */
  readonly key: string;
  /** The program's. */
  readonly name: string;
  /** The program whose network it shares; undefined if it has its own. */
  readonly leader: string | undefined;
  readonly service: Service;
  /** Tells the owner something about it. */
  readonly note: (line: string) => void;
}

/** "my-db" for "My_DB" */
export const slug = (text: string) =>
  text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");

/** The nearest name that a program or release can have. */
export function programName(written: string): string {
  const name = slug(written);
  return /^\d/.test(name) || name === hostNetwork || labelReason(name) ? slug(`app-${name}`) : name;
}

/** "sonarr" for "lscr.io/linuxserver/sonarr:4" */
export const imageName = ({ image = "" }: Service) => image.split("/").at(-1)!.split(/[:@]/)[0]!;

export const isDockerSocket = (path = "") => /\/(docker|podman)\.sock$/.test(path);

/** The services that can run in a cluster. The others get a note. @throws UsageError if there is none, or two have one name */
export function membersOf(project: Project, note: (key: string, line: string) => void): Member[] {
  const members: Member[] = [];
  const faults: string[] = [];
  const { services } = project.file;
  for (const [key, service] of Object.entries(services)) {
    const leader = leaderOf(service, project);
    // By itself, it would send around the VPN whose network it had.
    const orphan = leader !== undefined && (!services[leader] || unfitReason(leader, project));
    const reason =
      unfitReason(key, project) ??
      (orphan && `it has the network of ${leader}, which is not imported`);
    if (reason) {
      note(key, `left out: ${reason}`);
      faults.push(project.fault(["services", key], reason));
      continue;
    }
    const name = programName(key);
    const twin = members.find((other) => other.name === name);
    if (twin)
      throw refusal([
        project.fault(
          ["services", key],
          `would be called ${name}, as ${twin.key} is; rename one of the two`,
        ),
      ]);
    members.push({
      key,
      name,
      leader: leader && programName(leader),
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
    // A dashboard is of use without it.
    const serves = ports.length > 0 || routeOf(service) !== undefined;
    if (!serves || /portainer|watchtower|dockge|dozzle|socket-proxy/.test(image))
      return "it needs docker.sock, and the site has no Docker";
  }
  if (
    volumes.some(({ source = "" }) => /^\/proc\/?$/.test(source)) ||
    /^(node-exporter|cadvisor)$/.test(imageName(service))
  )
    return "it watches one machine through its folders; the site's own `monitoring` watches all";
  if (
    Object.values(services).some(
      (it) => it.depends_on?.[key]?.condition === "service_completed_successfully",
    )
  )
    return "it runs once and ends, but a program is started again and again";
  return undefined;
}
