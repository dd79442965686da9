import { workerOf } from "../../components/data/volumes/local";
import {
  type Container,
  type ContainerVolume,
  isWithin,
} from "../../components/releases/containers/containers";
import type { Release } from "../../components/releases/schema";
import type { Site } from "../../inventory/site";

/** The namespace of a release's copy, and the name of the folder with its data. */
export const scratchNamespace = (release: string) => `drill--${release}`;

/**
 * Capabilities that act only inside a container: those that it has by default, and three that
 * databases ask for.
 */
const harmless =
  `AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT
  IPC_LOCK SYS_NICE SYS_RESOURCE`.split(/\s+/);

/** Raw sockets get past a firewall. Containers have this one by default, and few need it. */
const rawSockets = "NET_RAW";

/** The containers of the pods that run all the time. A scheduled job is not started. */
function startedContainers({ programs = [] }: Release): Container[] {
  const leaders = programs.filter(
    (container) => container.replicas > 0 && !("schedule" in container),
  );
  return programs.filter(({ pod }) => leaders.some(({ name }) => name === pod));
}

/** Why no copy of a release can be isolated; undefined if one can. */
export function refusalOf(release: Release): string | undefined {
  const { name, chart } = release;
  const cannot = `${name} cannot be isolated`;
  const instead = "`npx croft up` still backs it up before an upgrade";
  if (chart !== undefined)
    return `${cannot}, since a chart may create anything in the cluster; a drill needs a release from \`image\` or \`programs\`. ${instead}`;
  const containers = startedContainers(release);
  if (containers.length === 0)
    return `${name} has no container that runs, so a drill would show nothing`;
  const reasons = containers.flatMap(({ name, capabilities }) => {
    const risky = capabilities.add.filter(
      (capability) => ![...harmless, rawSockets].includes(capability),
    );
    return risky.length === 0 ? [] : `${name} has ${risky.join(", ")} in \`capabilities.add\``;
  });
  return reasons.length === 0
    ? undefined
    : `${cannot}: ${reasons.join(", and ")}, with which its copy could act on the node or remove its firewall. ${instead}`;
}

/**
 * Whether a folder of a host is likely to have sockets or devices, which work on a read-only mount
 * too.
 */
function leadsOutside(path: string): boolean {
  const places = ["/dev", "/proc", "/run", "/sys", "/tmp", "/var/run", "/var/lib/kubelet"];
  return (
    /\.sock(et)?$/.test(path) ||
    path === "/" ||
    places.some((place) => isWithin(path, place) || isWithin(place, path))
  );
}

/** For a folder in place of a writable `path`. */
const emptySize = "256Mi";

export interface CopyPlan {
  /** In the scratch namespace, without anything that reaches outside a pod but the network. */
  readonly copy: Release;
  /** How it differs from the original, one sentence each. */
  readonly notes: readonly string[];
}

/**
 * For a release without a refusal.
 * @param folders where the pods find the restored data, by the name of each claim that the backup
 * has
 */
export function planCopy(
  site: Site,
  release: Release,
  folders: ReadonlyMap<string, string>,
): CopyPlan {
  const notes: string[] = [];
  const started = startedContainers(release);
  const programs = started.map((container): Container => {
    const { name, capabilities } = container;
    const tmpfs = { ...container.tmpfs };
    const volumes = container.volumes.flatMap((volume): ContainerVolume[] => {
      const { mountPath, readOnly } = volume;
      const path = "claim" in volume ? folders.get(volume.claim) : volume.path;
      if ("path" in volume && leadsOutside(volume.path)) {
        notes.push(`${name} runs without ${volume.path}.`);
        return [];
      }
      if (path !== undefined && ("claim" in volume || readOnly))
        return [{ mountPath, readOnly, path }];
      tmpfs[mountPath] = "size" in volume ? volume.size : emptySize;
      notes.push(`${name} has an empty folder at ${mountPath}, which is not restored.`);
      return [];
    });
    if (container.devices.length > 0) notes.push(`${name} runs without its devices.`);
    if (container.hostNetwork) notes.push(`${name} runs without the host's network.`);
    const hasLocal = started.some(
      ({ pod, volumes }) => pod === container.pod && volumes.some((volume) => "local" in volume),
    );
    return {
      ...container,
      ...(hasLocal && { host: workerOf(site, release, container)! }),
      volumes,
      tmpfs,
      devices: [],
      hostNetwork: false,
      capabilities: {
        add: capabilities.add.filter((capability) => capability !== rawSockets),
        drop: [...new Set([...capabilities.drop, rawSockets])],
      },
    };
  });
  const idle = release
    .programs!.filter((container) => !started.includes(container))
    .map(({ name }) => name);
  if (idle.length > 0) notes.push(`Not started: ${idle.join(", ")}.`);
  const pages = release.pages.filter(({ service }) => started.some(({ name }) => name === service));
  return {
    copy: { ...release, namespace: scratchNamespace(release.name), programs, pages },
    notes,
  };
}
