import { createHash } from "node:crypto";
import { type ImageReference, parseImage } from "#inventory/image-reference";
import { sortedEntries } from "#inventory/sorted-entries";
import { dataStopSeconds, defaultStopSeconds } from "../../kubernetes/live/pods/stopping";
import { type Build, buildOf, builtImage } from "../schema/build";
import { type ContainerConfig, containerDefaults } from "../schema/container";
import { secondsOf } from "../schema/quantities";
import { defaultMemoryLimit, millicoresOf } from "../schema/resources";
import { caVariables } from "./site-ca";

export interface ContainerPort {
  readonly port: number;
  readonly protocol: "TCP" | "UDP";
}

/**
 * A claim of the default class, its counterpart on the node's own disk, or a folder of the host.
 */
export type ContainerVolume = { readonly mountPath: string; readonly readOnly: boolean } & (
  | { readonly claim: string; readonly size: string }
  | { readonly claim: string; readonly size: string; readonly local: true; readonly disk?: string }
  | { readonly path: string }
);

/** A container of a release from images. */
export interface Container {
  /** Also that of its Service. */
  readonly name: string;
  /**
   * The container whose pod it runs in: itself, unless it shares a network or is an init container.
   */
  readonly pod: string;
  readonly image: ImageReference;
  /** @default absent: its image is pulled from a registry */
  readonly build?: Build;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** File contents by path. */
  readonly files: Readonly<Record<string, string>>;
  /** Without duplicates; the port of `page` comes first. */
  readonly ports: readonly ContainerPort[];
  /** In the order of their paths, so a folder comes before those in it. */
  readonly volumes: readonly ContainerVolume[];
  /** A size, or "unlimited". */
  readonly memory: string;
  /** A size. @default absent: that of charts/programs */
  readonly memoryRequest?: string;
  readonly sysctls: Readonly<Record<string, string>>;
  readonly devices: readonly string[];
  readonly capabilities: { readonly add: readonly string[]; readonly drop: readonly string[] };
  readonly readOnlyRoot: boolean;
  /** Sizes by path. */
  readonly tmpfs: Readonly<Record<string, string>>;
  /** Empty if readiness is probed on a port. */
  readonly healthcheck:
    readonly string[] | { readonly path: string; readonly port?: number | undefined } | "none";
  /** How long the `healthcheck` may fail before a restart. @default absent: for ever */
  readonly livenessSeconds?: number;
  /** Whether the other containers of its pod wait for it. */
  readonly sidecar: boolean;
  readonly hostNetwork: boolean;
  readonly replicas: number;
  /** Between SIGTERM and SIGKILL. A pod has the longest of its containers'. */
  readonly stopSeconds: number;
  /** @default absent: the image's */
  readonly user?: { readonly uid: number; readonly gid: number };
  /** Supplementary GIDs. @default absent: none */
  readonly groups?: readonly number[];
  /** The CPU limit. @default absent: none */
  readonly millicores?: number;
  /** @default absent: the pod's name */
  readonly hostname?: string;
  /**
   * The container that waits for this one to complete. @default absent: it is not an init container
   */
  readonly runBefore?: string;
  /** A cron schedule. @default absent: it keeps running */
  readonly schedule?: string;
  /** Where it exposes metrics. @default absent: it is not scraped */
  readonly metrics?: { readonly port: number; readonly path: string };
  /** Whether it mounts the `caBundle`. */
  readonly trustSiteCa?: true;
  /** @default absent: any worker */
  readonly host?: string;
}

/** The value of `network` that does not name a container. */
export const hostNetwork = "host";

/**
 * The containers of one release, in name order.
 * @param pagePortsOf the ports of the release's `page` that a container serves
 * @param release its name, which is part of the names of built images
 */
export function planContainers(
  configs: Readonly<Record<string, ContainerConfig>>,
  pagePortsOf: (container: string) => readonly number[] = () => [],
  release = "",
): Container[] {
  return sortedEntries(configs).map(([name, config]) =>
    containerOf(release, name, podOf(name, configs), config, pagePortsOf(name)),
  );
}

/** The name of the container whose pod this one runs in. */
export function podOf(
  name: string,
  configs: Readonly<Record<string, Pick<ContainerConfig, "network" | "runBefore"> | undefined>>,
): string {
  const main = configs[name]?.runBefore ?? name;
  const network = configs[main]?.network ?? main;
  return network === hostNetwork ? main : network;
}

function containerOf(
  release: string,
  name: string,
  pod: string,
  config: ContainerConfig,
  pagePorts: readonly number[],
): Container {
  const { user, host, cpu, hostname, runBefore, schedule, memoryRequest, liveness } = config;
  const build = config.build === undefined ? undefined : buildOf(config.build);
  const [uid = 0, gid = uid] = String(user).split(":").map(Number);
  return {
    name,
    pod,
    image: build ? builtImage(release, name, build) : parseImage(config.image!)!,
    ...(build && { build }),
    entrypoint: config.entrypoint ?? [],
    command: config.command ?? [],
    environment: asStrings({ ...(config.trustSiteCa && caVariables), ...config.environment }),
    ...(config.trustSiteCa && { trustSiteCa: true }),
    files: config.files ?? {},
    ports: portsOf([...pagePorts, ...(config.ports ?? [])]),
    volumes: sortedEntries(config.volumes ?? {}).map(([mountPath, written]) => {
      const volume = typeof written === "string" ? { size: written } : written;
      const source =
        volume.path === undefined
          ? {
              claim: volume.name ?? claimName(name, mountPath),
              size: volume.size!,
              ...(volume.local && { local: true }),
              ...(volume.disk && { disk: volume.disk }),
            }
          : { path: volume.path };
      return { mountPath, readOnly: volume.readOnly ?? false, ...source };
    }),
    memory: config.memory ?? defaultMemoryLimit,
    ...(memoryRequest === undefined ? {} : { memoryRequest }),
    sysctls: asStrings(config.sysctls),
    devices: [...new Set(config.devices)],
    capabilities: { add: config.capabilities?.add ?? [], drop: config.capabilities?.drop ?? [] },
    readOnlyRoot: config.readOnlyRoot ?? false,
    tmpfs: config.tmpfs ?? {},
    healthcheck: config.healthcheck ?? [],
    ...(liveness === undefined ? {} : { livenessSeconds: secondsOf(String(liveness)) }),
    sidecar: config.sidecar ?? false,
    hostNetwork: config.network === hostNetwork,
    replicas: config.replicas ?? containerDefaults.replicas,
    stopSeconds: stopSecondsOf(config),
    ...(user === undefined ? {} : { user: { uid, gid } }),
    ...(config.groups && { groups: config.groups.map(Number) }),
    ...(host === undefined ? {} : { host }),
    ...(config.metrics && {
      metrics: {
        port: config.metrics.port,
        path: config.metrics.path ?? containerDefaults.metricsPath,
      },
    }),
    ...(cpu === undefined ? {} : { millicores: millicoresOf(cpu) }),
    ...(hostname === undefined ? {} : { hostname }),
    ...(runBefore === undefined ? {} : { runBefore }),
    ...(schedule === undefined ? {} : { schedule }),
  };
}

function asStrings(values: Readonly<Record<string, unknown>> = {}): Record<string, string> {
  return Object.fromEntries(sortedEntries(values).map(([key, value]) => [key, String(value)]));
}

function stopSecondsOf({ stopTimeout, volumes = {} }: ContainerConfig): number {
  if (stopTimeout !== undefined) return secondsOf(String(stopTimeout));
  const writes = Object.values(volumes).some(
    (volume) => typeof volume === "string" || !volume.readOnly,
  );
  return writes ? dataStopSeconds : defaultStopSeconds;
}

/** Without duplicates, in the given order. */
export function portsOf(written: readonly (string | number | undefined)[]): ContainerPort[] {
  const texts = written.flatMap((port) => port?.toString().replace("/tcp", "") ?? []);
  return [...new Set(texts)].map((text) => ({
    port: parseInt(text),
    protocol: text.endsWith("/udp") ? "UDP" : "TCP",
  }));
}

/**
 * "db-var-lib-mysql", a DNS label. The data are found by this name, so the rule must never change.
 */
export function claimName(container: string, mountPath: string): string {
  const full = `${container}${mountPath}`;
  const name = full
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/-$/, "");
  return name.length <= 63 ? name : `${name.slice(0, 54)}-${shortHash(full)}`;
}

/** Eight hexadecimal digits, for a name that stands for a path. */
export function shortHash(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 8);
}

export const releaseLabel = "app.kubernetes.io/instance";
export const podLabel = "app.kubernetes.io/name";

/** The labels that select the pod of a container, as charts/programs sets them. */
export function podLabels(
  release: string,
  { pod }: Pick<Container, "pod">,
): Record<string, string> {
  return { [releaseLabel]: release, [podLabel]: pod };
}

/** Whether a path is that folder, or lies in it. */
export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

/** Whether the pod of a release's container has `replicas: 0`. */
export function isDeclaredStopped(
  { programs = [] }: { readonly programs?: readonly Container[] | undefined },
  container: string,
): boolean {
  const pod = programs.find(({ name }) => name === container)?.pod;
  return programs.some(({ name, replicas }) => name === pod && replicas === 0);
}
