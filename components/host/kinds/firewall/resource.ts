import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface FirewallInputs {
  readonly access: HostAccess;
  /** Body of the table `inet croft` in the syntax of nft(8); other tables are not touched. */
  readonly rules: string;
  /** The next boot loads the same rules before the network is up, and no drop-in interferes. */
  readonly atBoot: boolean;
}

/**
 * One nftables table, live and at boot. It is replaced atomically, so no packet passes between the
 * old rules and the new. A change is kept only if a new connection succeeds after it. Delete
 * removes the table.
 */
export class Firewall extends kindResource<FirewallInputs, "atBoot">("croft:host:Firewall", {
  atBoot: true,
}) {}
