import type { Host } from "../inventory/site";

/**
 * How a host is reached. Part of every resource's inputs and hence of the state, so that a host
 * that has left the inventory can still be reached for its clean-up. Never contains a credential.
 */
export interface HostAccess {
  /** The host's name in the inventory. */
  readonly host: string;
  /**
   * Address or DNS name to connect to (the LAN address, not the mesh address: the mesh may not
   * exist yet).
   */
  readonly address: string;
  readonly port: number;
  /** A user other than root works through `sudo -n`. */
  readonly user: string;
  /** The pinned public host key, e.g. "ssh-ed25519 AAAA...". */
  readonly hostKey: string;
  /** The managed host that serves as SSH jump host. @default absent: a direct connection */
  readonly jump?: HostAccess;
  /**
   * True if the inventory says `state: offline` or `stopped`: the host is not contacted, and its
   * resources show the last known state.
   */
  readonly offline?: boolean;
  /**
   * True if it is `stopped`. A run that finds this in the state, and no longer in the inventory,
   * has to switch it on.
   */
  readonly stopped?: boolean;
}

/** The access according to the host's inventory entry. */
export function accessOf(host: Host): HostAccess {
  return {
    host: host.name,
    address: host.ssh ?? host.address,
    port: host.port,
    user: host.user,
    hostKey: host.hostKey,
    ...(host.jump ? { jump: accessOf(host.jump) } : {}),
    ...(host.state === "present" ? {} : { offline: true }),
    ...(host.state === "stopped" ? { stopped: true } : {}),
  };
}
