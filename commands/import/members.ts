import { hostNetwork } from "../../components/releases/containers/containers";
import { labelReason } from "../../inventory/schema/texts";
import { hasImage, isBuilt, unbuildableReason } from "./build";
import { refusal } from "./compose/files";
import type { Project } from "./compose/load";
import { awaitsEnd, type Service } from "./compose/service";
import type { Note } from "./notes";

/** A Compose service that becomes a container of the release. */
export interface Member {
  /** Its name in the Compose file. */
  readonly key: string;
  /** The container's name. */
  readonly name: string;
  /** The container whose network namespace it shares; undefined if it has its own. */
  readonly leader: string | undefined;
  /** The container whose pod it runs in. */
  readonly pod: string;
  /** The container that starts after it has ended, if it is an init container. */
  readonly runBefore?: string;
  readonly service: Service;
  /** Reports a difference from Docker. */
  readonly note: (text: string) => void;
  /** Reports something that is expected to fail until the user acts. */
  readonly warn: (text: string) => void;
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

/**
 * The services that can run in a cluster. The others get a note.
 * @throws UsageError if there is none, or names collide
 */
export function membersOf(project: Project, report: (note: Note) => void): Member[] {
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
      // Without its image, a part of the application is missing. The other reasons concern tools
      // around it.
      const breaks = !hasSource(service, project) || unfitReason(key, project) === undefined;
      report({
        service: key,
        text: `left out: ${reason}`,
        breaks: breaks && isEnabled(service, project),
      });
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
      pod: leader ? containerName(leader) : name,
      service,
      note: (text) => report({ service: key, text, breaks: false }),
      warn: (text) => report({ service: key, text, breaks: true }),
    });
  }
  if (members.length > 0) return members;
  throw refusal(faults);
}

function leaderOf({ network_mode: mode = "" }: Service, { file }: Project): string | undefined {
  const [, kind, name] = /^(service|container):(.+)$/.exec(mode) ?? [];
  if (kind !== "container") return name;
  return (
    Object.entries(file.services).find(([, service]) => service.container_name === name)?.[0] ??
    name
  );
}

const hasSource = (service: Service, project: Project) =>
  hasImage(service) || isBuilt(service, project);

function isEnabled({ profiles = [] }: Service, { variables }: Project): boolean {
  const active = variables.get("COMPOSE_PROFILES")?.split(/ *, */) ?? [];
  return profiles.length === 0 || [...profiles, "*"].some((profile) => active.includes(profile));
}

/** Images that do nothing but manage Docker. */
const managingDocker =
  /portainer|watchtower|ouroboros|dockge|dozzle|socket-proxy|autoheal|diun|ofelia|docker-gen|(acme|proxy)-companion|whats-up-docker|\/wud\b|yacht/;

function unfitReason(key: string, project: Project): string | undefined {
  const { services } = project.file;
  const service = services[key]!;
  const { image = "", profiles = [], volumes = [] } = service;
  if (!isEnabled(service, project))
    return `its profile is off; COMPOSE_PROFILES=${profiles[0]} in .env switches it on`;
  if (!hasSource(service, project))
    return unbuildableReason(service) ?? "it has no image; write `image:`";
  if (volumes.some(({ source }) => isDockerSocket(source))) {
    if (/traefik|caddy|nginx-proxy/.test(imageName(service)))
      return "it needs docker.sock, and the site's own `web` does its work";
    if (managingDocker.test(image)) return "it needs docker.sock, and the site has no Docker";
  }
  if (
    volumes.some(({ source = "" }) => /^\/proc\/?$/.test(source)) ||
    /^(node-exporter|cadvisor)$/.test(imageName(service))
  )
    return "it monitors one machine through host mounts; the site's own `monitoring` covers all hosts";
  const waiting = Object.values(services).filter((service) => awaitsEnd(service, key));
  if (
    waiting.length > 0 &&
    !waiting.some((service) => hasSource(service, project) && isEnabled(service, project))
  )
    return "it runs once, and only for services that are not imported";
  return undefined;
}
