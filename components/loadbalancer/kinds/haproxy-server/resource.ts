import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface HaproxyServerInputs {
  /** The balancer's host. */
  readonly access: HostAccess;
  /** Backend of the balancer's configuration: "api". */
  readonly backend: string;
  /** The server's name: that of its host. */
  readonly server: string;
  /** Mesh address of that host. */
  readonly address: string;
  readonly port: number;
  /**
   * "ready"; a read may also find "maintenance", "drain", "unchecked", another weight, or "absent".
   */
  readonly administration: string;
}

/**
 * One server of one backend on one balancer: its line in the configuration and its state in the
 * running process. Delete first drains it for up to 30 seconds.
 */
export class HaproxyServer extends kindResource<HaproxyServerInputs, "administration">(
  "croft:loadbalancer:Server",
  { administration: "ready" },
) {}
