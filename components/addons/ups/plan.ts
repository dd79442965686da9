import type { Host, Site } from "#inventory/site";
import { bracketed } from "#provider/text";
import { siteStopSeconds } from "../../kubernetes/plan";
import { stagesOf } from "../power/order";
import { LAST_SECONDS } from "../power/switch";
import { planStorage } from "../../storage/plan";
import type { OwnUps } from "./schema";

/** The name of the site's own UPS on its server. */
export const upsName = "ups";

/**
 * Until every host has begun: the polls of driver and upsmon, and the 15 seconds of upsmon's
 * HOSTSYNC.
 */
const NOTICE_SECONDS = 30;
/** For unmounting and syncing, after the containers have stopped. */
const UNMOUNT_SECONDS = 30;
/** How long the hosts of one stage are waited for. They have nothing left to write by then. */
export const STAGE_SECONDS = 30;

export interface UpsPlan {
  /** What clients ask for: "ups@10.66.0.10". */
  readonly address: string;
  /** @default absent: the NUT server is somebody else's */
  readonly own?: OwnUps;
  /**
   * Those that shut down, in name order. `offline` and `stopped` ones are among them, so declaring
   * that changes no file.
   */
  readonly hosts: readonly Host[];
  /** The same in the order of shutting down. */
  readonly stages: readonly (readonly Host[])[];
  /**
   * Names of those that set Ceph's flags and remove them. Each does, since any of them may be dead.
   */
  readonly flagHolders: readonly string[];
  /** The host that times an outage and exposes the metrics. @default absent: neither is needed */
  readonly watcher?: Host;
  /** How long the hosts wait for each other's containers and mounts. */
  readonly settleSeconds: number;
  /** The whole shutdown, if every timeout is used up. */
  readonly shutdownSeconds: number;
  /** The runtime that a full battery needs, for the wait on battery and the shutdown. */
  readonly neededSeconds: number;
}

/** @returns undefined for a site without a UPS */
export function planUps(site: Site): UpsPlan | undefined {
  const { ups } = site;
  if (ups === undefined) return undefined;
  const own = "host" in ups ? ups : undefined;
  const server = site.hosts.find(({ name }) => name === own?.host);
  const hosts = site.hosts.filter(
    (host) => host === server || (ups.powers?.includes(host.name) ?? host.facing === "home"),
  );
  const others = hosts.filter((host) => host !== server);
  const stages = [...stagesOf(site, others), ...(server ? [[server]] : [])];
  const stores = hosts.some(({ roles }) => roles.includes("storage"));
  const administrators = (stores && planStorage(site)?.administrators) || [];
  const watcher =
    server ??
    (site.monitoring && (hosts.find(({ roles }) => roles.includes("monitoring")) ?? hosts[0]));
  const settleSeconds = (site.kubernetes ? siteStopSeconds(site) : 0) + UNMOUNT_SECONDS;
  const shutdownSeconds =
    NOTICE_SECONDS + settleSeconds + stages.length * STAGE_SECONDS + LAST_SECONDS;
  return {
    address: "server" in ups ? ups.server : `${upsName}@${bracketed(server!.meshAddress)}`,
    ...(own && { own }),
    hosts,
    stages,
    flagHolders: administrators.filter((name) => hosts.some((host) => host.name === name)),
    ...(watcher && { watcher }),
    settleSeconds,
    shutdownSeconds,
    neededSeconds: (own?.afterSeconds ?? 0) + shutdownSeconds,
  };
}
