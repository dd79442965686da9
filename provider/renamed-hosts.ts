import type { HostAccess } from "./access";
import type { AddressBook } from "./address-book";
import type { Properties } from "./kind";

/**
 * Refuses to give a machine another name in one run. The engine creates what the new name declares
 * before it deletes what the old one had. Both are on the same machine, which would lose its mesh,
 * its firewall and its services.
 */
export class RenamedHosts {
  /** Each host in the state, by name, and what identifies its machine. */
  private readonly machines = new Map<string, string>();

  constructor(private readonly book: AddressBook) {}

  /** @param inputs of a resource in the state */
  remember({ access }: Properties): void {
    if (access !== undefined)
      this.machines.set((access as HostAccess).host, machineOf(access as HostAccess));
  }

  /**
   * @param inputs of a resource that is to be created
   * @throws Error if its machine still has resources under a name that has left the inventory
   */
  async refuse(urn: string, { access }: Properties): Promise<void> {
    if (access === undefined) return;
    const { host } = access as HostAccess;
    // An inventory that cannot be read has no hosts, so every name would seem to have left.
    if (!(await this.book.has(urn, host))) return;
    for (const [former, machine] of this.machines) {
      if (former === host || machine !== machineOf(access as HostAccess)) continue;
      if (await this.book.has(urn, former)) continue;
      throw new Error(
        `${former} cannot be renamed to ${host} in one step: call it ${former} again, or remove it from the inventory and ` +
          `run "npx croft up", so that it leaves; then add it as ${host}`,
      );
    }
  }
}

/** Several hosts that one machine simulates differ in the port of their SSH servers. */
function machineOf({ hostKey, port }: HostAccess): string {
  return `${hostKey} ${port}`;
}
