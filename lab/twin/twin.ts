import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { inventoryData } from "../../inventory/parse";
import { command } from "../../inventory/suggest";
import { projectRoot, stackPaths, type StackPaths } from "../paths";
import type { Progress } from "../progress";
import { ensureDaemon, findDaemon } from "./daemon";
import { Docker } from "./docker";
import { existingHosts } from "./existing";
import { ensureFirewall } from "./firewall";
import { ensureHosts } from "./hosts";
import { ensureImage } from "./image";
import { flatInventory, hostFacts, virtualIpIn } from "./inventory";
import { debianArchitecture, type MirrorFacts, renderOverlay } from "./overlay";
import { planTwin, type TwinHost, type TwinPlan } from "./plan";
import { removeHost } from "./remove";
import { twinServices } from "./service-addresses";

/** The throw-away hosts of one stack, for the lab's commands and the tests. */
export class Twin {
  private constructor(
    readonly plan: TwinPlan,
    /** Hosts that still exist but are no longer in the inventory. */
    readonly strays: readonly TwinHost[],
    readonly paths: StackPaths,
    readonly docker: Docker,
    /** From `flatInventory`. */
    private readonly inventory: string,
  ) {}

  /**
   * The twin of a stack according to its current inventory. Starts a Docker daemon if none answers.
   * @param inventory inventory to use instead of the stack's own, relative to the project
   */
  static async open(stack: string, progress: Progress, inventory?: string): Promise<Twin> {
    const docker = new Docker(await ensureDaemon(progress));
    return Twin.of(stack, docker, inventory);
  }

  /** The same, or undefined if no daemon runs. For queries, which should not start one. */
  static async find(stack: string): Promise<Twin | undefined> {
    const daemon = await findDaemon();
    return daemon && Twin.of(stack, new Docker(daemon));
  }

  /** The same. @throws Error if no daemon runs */
  static async existing(stack: string): Promise<Twin> {
    const twin = await Twin.find(stack);
    if (twin === undefined) {
      throw new Error(
        `stack ${stack} has no running hosts; start them with "${command("lab", `--stack ${stack}`)}"`,
      );
    }
    return twin;
  }

  private static async of(stack: string, docker: Docker, inventory?: string): Promise<Twin> {
    const root = projectRoot();
    const text = flatInventory(root, stack, inventory);
    const paths = stackPaths(root, stack);
    const existing = await existingHosts(docker, stack, paths.disks);
    const plan = planTwin(stack, hostFacts(text), paths.disks, existing);
    const known = new Set(plan.hosts.map((host) => host.name));
    const strays = existing.filter((host) => !known.has(host.name));
    return new Twin(plan, strays, paths, docker, text);
  }

  /**
   * Starts the hosts and writes the overlay. Running hosts are left as they are.
   * @param serve called once the network exists, since a mirror listens on the workstation's
   * address in it
   */
  async up(progress: Progress, serve?: (gateway: string) => Promise<MirrorFacts>): Promise<void> {
    mkdirSync(this.paths.folder, { recursive: true, mode: 0o700 });
    const image = await ensureImage(this.docker, progress);
    await this.ensureFirewall();
    const hostKeys = await ensureHosts(
      this.docker,
      image,
      this.plan,
      this.strays,
      this.paths,
      progress,
    );
    const mirror = await serve?.(this.plan.network.gateway);
    const architecture = debianArchitecture(process.arch);
    const text = renderOverlay(
      this.plan,
      hostKeys,
      architecture,
      virtualIpIn(this.inventory),
      mirror,
      twinServices(this.inventory, this.plan.hosts[0]?.address),
    );
    // Renamed into place, since a preview may be reading it right now.
    writeFileSync(`${this.paths.overlay}.new`, text);
    renameSync(`${this.paths.overlay}.new`, this.paths.overlay);
  }

  /** Blocks the way to the real site. It must precede the start of any host. */
  ensureFirewall(): Promise<void> {
    return ensureFirewall(this.plan.network, inventoryData(this.inventory));
  }

  /** Whether the inventory has a host of this name. */
  has(name: string): boolean {
    return this.plan.hosts.some((host) => host.name === name);
  }

  /** A host of the inventory, or a stray. @throws Error naming the existing hosts */
  host(name: string): TwinHost {
    const all = [...this.plan.hosts, ...this.strays];
    const host = all.find((candidate) => candidate.name === name);
    if (host === undefined) {
      const names = all.map((candidate) => candidate.name).join(", ");
      throw new Error(`stack ${this.plan.stack} has no host ${name}; its hosts are ${names}`);
    }
    return host;
  }

  /**
   * Removes strays that are no longer part of the site.
   * @param leaving names of those that still have resources
   */
  async removeStrays(leaving: ReadonlySet<string>, progress: Progress): Promise<void> {
    for (const host of this.strays) {
      if (leaving.has(host.name)) {
        progress(
          `hosts: ${host.name} is no longer in the inventory; it stays until "pulumi up" has removed it from the site`,
        );
      } else {
        progress(`hosts: removing ${host.name}, which is no longer in the inventory`);
        await removeHost(this.docker, host);
      }
    }
  }
}
