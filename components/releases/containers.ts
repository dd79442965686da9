import { createHash } from "node:crypto";
import { type ImageReference, parseImage } from "../../inventory/image-reference";
import { sortedEntries } from "../../inventory/sorted-entries";
import { dataStopSeconds, defaultStopSeconds } from "../kubernetes/live/pods/stopping";
import { containerDefaults, type ContainerConfig, secondsOf } from "./container-schema";

export interface ContainerPort {
  readonly port: number;
  readonly protocol: "TCP" | "UDP";
}

/** A claim of the default class, or a folder of the host. */
export type ContainerVolume = { readonly mountPath: string; readonly readOnly: boolean } & (
  { readonly claim: string; readonly size: string } | { readonly path: string }
);

/** A container of a release from images. */
export interface Container {
  /** Also that of its Service. */
  readonly name: string;
  /** The program whose pod it runs in: itself, unless it shares a network. */
  readonly pod: string;
  readonly image: ImageReference;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Texts by path. */
  readonly files: Readonly<Record<string, string>>;
  /** Each once; that of its page is the first. */
  readonly ports: readonly ContainerPort[];
  /** In the order of their paths, so a folder comes before those in it. */
  readonly volumes: readonly ContainerVolume[];
  readonly memory: string;
  readonly devices: readonly string[];
  readonly capabilities: { readonly add: readonly string[]; readonly drop: readonly string[] };
  readonly readOnlyRoot: boolean;
  /** Sizes by path. */
  readonly tmpfs: Readonly<Record<string, string>>;
  /** Empty if a port says whether it is ready. */
  readonly healthcheck: readonly string[];
  readonly hostNetwork: boolean;
  readonly replicas: number;
  /** Between SIGTERM and SIGKILL. A pod has the longest of its containers'. */
  readonly stopSeconds: number;
  /** @default absent: the image's */
  readonly user?: { readonly uid: number; readonly gid: number };
  /** @default absent: any worker */
  readonly host?: string;
}

/** The value of `network` that is no program. */
export const hostNetwork = "host";

/** @param pagePort that of the release's page, if this program answers there */
export function containerOf(name: string, words: ContainerConfig, pagePort?: number): Container {
  const { network = name, user, host } = words;
  const [uid = 0, gid = uid] = String(user).split(":").map(Number);
  return {
    name,
    pod: network === hostNetwork ? name : network,
    image: parseImage(words.image)!,
    entrypoint: words.entrypoint ?? [],
    command: words.command ?? [],
    environment: Object.fromEntries(
      sortedEntries(words.environment ?? {}).map(([key, value]) => [key, String(value)]),
    ),
    files: words.files ?? {},
    ports: portsOf([pagePort, ...(words.ports ?? [])]),
    volumes: sortedEntries(words.volumes ?? {}).map(([mountPath, written]) => {
      const volume = typeof written === "string" ? { size: written } : written;
      const source =
        volume.path === undefined
          ? { claim: volume.name ?? claimName(name, mountPath), size: volume.size! }
          : { path: volume.path };
      return { mountPath, readOnly: volume.readOnly ?? false, ...source };
    }),
    memory: words.memory ?? containerDefaults.memory,
    devices: [...new Set(words.devices)],
    capabilities: { add: words.capabilities?.add ?? [], drop: words.capabilities?.drop ?? [] },
    readOnlyRoot: words.readOnlyRoot ?? false,
    tmpfs: words.tmpfs ?? {},
    healthcheck: words.healthcheck ?? [],
    hostNetwork: words.network === hostNetwork,
    replicas: words.replicas ?? containerDefaults.replicas,
    stopSeconds: stopSecondsOf(words),
    ...(user === undefined ? {} : { user: { uid, gid } }),
    ...(host === undefined ? {} : { host }),
  };
}

function stopSecondsOf({ stopTimeout, volumes = {} }: ContainerConfig): number {
  if (stopTimeout !== undefined) return secondsOf(String(stopTimeout));
  const writes = Object.values(volumes).some((one) => typeof one === "string" || !one.readOnly);
  return writes ? dataStopSeconds : defaultStopSeconds;
}

/** Each once, in their order. */
export function portsOf(written: readonly (string | number | undefined)[]): ContainerPort[] {
  const texts = written.flatMap((port) => port?.toString().replace("/tcp", "") ?? []);
  return [...new Set(texts)].map((text) => ({
    port: parseInt(text),
    protocol: text.endsWith("/udp") ? "UDP" : "TCP",
  }));
}

/** "db-var-lib-mysql", a DNS label. The data are found by this name, so the rule must never change. */
export function claimName(program: string, mountPath: string): string {
  const whole = `${program}${mountPath}`;
  const name = whole
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/-$/, "");
  return name.length <= 63 ? name : `${name.slice(0, 54)}-${shortHash(whole)}`;
}

/** Eight hexadecimal digits, for a name that stands for a path. */
export function shortHash(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 8);
}

/** The labels that select the pods of a program, as charts/programs sets them. */
export function podLabels(
  release: string,
  { pod }: Pick<Container, "pod">,
): Record<string, string> {
  return { "app.kubernetes.io/instance": release, "app.kubernetes.io/name": pod };
}

/** Whether a path is that folder, or lies in it. */
export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}
