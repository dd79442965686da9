import { startHost, waitForSsh } from "./hosts";
import type { TwinHost } from "./plan";
import type { Twin } from "./twin";
import { renderBlock, renderPartition, RENDERED_NOTHING, type Blocked } from "./fault-rules";
import { slowDown } from "./slow-link";

/** Injects faults into hosts from the outside; used by the tests and by `npm run lab -- fault`. */
export class Faults {
  constructor(private readonly twin: Twin) {}

  /** Simulates a power failure: all processes are killed at once, without a shutdown. */
  async crash(...hosts: readonly TwinHost[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.twin.docker.run("kill", host.container)));
  }

  /** Restores the power. Returns when the hosts answer on SSH. */
  async start(...hosts: readonly TwinHost[]): Promise<void> {
    const { docker, paths } = this.twin;
    await this.twin.ensureFirewall();
    // All are started before any is waited for, as after a power cut.
    await Promise.all(hosts.map((host) => startHost(docker, host, paths)));
    await Promise.all(hosts.map((host) => waitForSsh(docker, host, paths)));
  }

  /** Drops packets: those of SSH, or all on the host's network interface. */
  async block(what: Blocked, ...hosts: readonly TwinHost[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.loadRules(host, renderBlock(what))));
  }

  /** Separates two groups of hosts from each other. All other hosts still reach both. */
  async partition(left: readonly TwinHost[], right: readonly TwinHost[]): Promise<void> {
    const cut = (own: readonly TwinHost[], others: readonly TwinHost[]) => {
      const addresses = others.map((host) => host.address);
      return own.map((host) => this.loadRules(host, renderPartition(addresses)));
    };
    await Promise.all([...cut(left, right), ...cut(right, left)]);
  }

  /** Ends `block` and `partition`. */
  async unblock(...hosts: readonly TwinHost[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.loadRules(host, RENDERED_NOTHING)));
  }

  /**
   * Adds latency: each packet to or from these hosts takes this much longer. A delay of 0 removes
   * it, and so does stopping the host.
   */
  async slow(milliseconds: number, ...hosts: readonly TwinHost[]): Promise<void> {
    for (const host of hosts) await slowDown(this.twin.docker, host, milliseconds);
  }

  /**
   * Fills up a directory: nothing more can be written to it, but existing files stay readable. A
   * full file system is mounted over it, since the one below belongs to the workstation. Anything
   * written there is lost after {@link empty}.
   */
  async fill(host: TwinHost, directory: string): Promise<void> {
    await this.inside(host, FILL, directory);
  }

  /** Ends {@link fill}. */
  async empty(host: TwinHost, directory: string): Promise<void> {
    await this.inside(host, 'umount "$1"', directory);
  }

  private async loadRules(host: TwinHost, rules: string): Promise<void> {
    const args = ["exec", "--interactive", host.container, "nft", "-f", "-"];
    await this.twin.docker.runWith({ input: rules }, ...args);
  }

  private async inside(host: TwinHost, script: string, argument: string): Promise<void> {
    await this.twin.docker.run("exec", host.container, "sh", "-ec", script, "sh", argument);
  }
}

/**
 * `$1` is the directory. Filled elsewhere and then bind-mounted over it, so that it never appears
 * empty.
 */
const FILL = `
aside=$(mktemp -d /run/croft-fault.XXXXXX)
size=$(du --summarize --apparent-size --block-size=1K "$1" | cut -f1)
mount -t tmpfs -o "size=$((size + 256))k,mode=$(stat --format=%a "$1")" croft-fault "$aside"
cp --archive "$1/." "$aside/"
mount --bind "$aside" "$1"
umount "$aside"
rmdir "$aside"
dd if=/dev/zero of="$1/.croft-fault" bs=4k 2>/dev/null || true
`;
