import { expect } from "vitest";
import { parse, parseDocument } from "yaml";
import { statedIn, versionsOf } from "#artifacts/stated";
import type { Architecture } from "#inventory/site";
import type { VirtualMachine } from "#lab/machine/machine";
import { ensureNodeArtifacts } from "#lab/mirror/fill";
import { stderrProgress } from "#lab/progress";
import { addressIn, inventoryOf, kubernetes } from "../../lab/support/own-site";
import { eventually, LabSite } from "../../lab/support/site";
import { startMachine, storageHosts, storageOf } from "./site";

const stack = "guest";

/** The site without the machine. Only node1 is in the cluster. */
const inventory = inventoryOf(
  stack,
  { ...storageHosts, node1: ["control-plane", "worker", "storage"] },
  {
    // The lab has the policies' enforcer only for the control plane's processor.
    kubernetes: { ...kubernetes, networkPolicies: false },
    storage: storageOf(stack),
    releases: { visits: { namespace: "visits", chart: "charts/visits", values: { replicas: 1 } } },
  },
);

/** A virtual machine with a kernel of its own, and a small site that it joins. */
export class Guest {
  readonly name = "machine";
  readonly address = addressIn(stack, 50);
  readonly mesh = "10.66.0.50";

  private constructor(
    readonly site: LabSite,
    readonly machine: VirtualMachine,
    private readonly architecture: Architecture,
  ) {}

  /** @param disks serial numbers of its disks beside the first */
  static async start(architecture: Architecture, disks: readonly string[]): Promise<Guest> {
    LabSite.declare(stack, inventory);
    const site = await LabSite.raise(stack);
    const machine = await startMachine(stack, { name: "machine", number: 50, architecture, disks });
    return new Guest(site, machine, architecture);
  }

  /** Removes the machine and the site, also after {@link start} has failed. */
  static async remove(guest: Guest | undefined): Promise<void> {
    await guest?.machine.remove();
    await LabSite.remove(stack);
  }

  /**
   * Writes it into the inventory. It faces the internet, and therefore has a firewall.
   * @param own more about the host
   */
  declare(own: object = {}): void {
    const { name, address, mesh, architecture } = this;
    const { hostKey } = this.machine;
    const document = parseDocument(inventory);
    document.setIn(["classes", name], { architecture, facing: "internet" });
    document.setIn(["hosts", name], { class: name, address, mesh, hostKey, ...own });
    LabSite.declare(stack, document.toString());
  }

  /**
   * Writes it into the inventory as a worker, whose programs the mirror then has for its processor.
   */
  async declareWorker(): Promise<void> {
    const stated = versionsOf(statedIn(parse(inventory)));
    await ensureNodeArtifacts(this.architecture, "worker", stated, stderrProgress());
    this.declare({ roles: ["worker"] });
  }

  /** Takes it out of the inventory. */
  undeclare(): void {
    LabSite.declare(stack, inventory);
  }

  /** `pulumi up`, with time for an emulated processor. */
  async up(): Promise<void> {
    const words = ["up", "--yes", "--skip-preview", "--non-interactive"];
    const done = await this.site.run("pulumi", words, 3600);
    expect(done.code, `${done.stdout}\n${done.stderr}`.slice(-6000)).toBe(0);
  }

  /** WireGuard in the kernel, and a firewall that lets in nobody but members of the mesh. */
  async expectMesh(): Promise<void> {
    const { machine } = this;
    expect(await machine.sh("ip -o link show type wireguard")).toContain("wg0");
    expect(await machine.sh("pgrep wireguard-go || echo none")).toBe("none");
    await machine.sh("systemd-run --quiet --unit=open-port python3 -m http.server 8099");
    await eventually("an answer through the mesh", 600, async () =>
      (await this.answers(this.mesh)) ? true : undefined,
    );
    expect(await this.answers(this.address)).toBe(false);
    await machine.sh("systemctl stop open-port");
  }

  /** Whether a host of the site reaches the port that {@link expectMesh} opens. */
  private async answers(to: string): Promise<boolean> {
    const fetch = `curl -s --max-time 10 -o /dev/null http://${to}:8099 && echo yes || echo no`;
    return (await this.site.on("node1", fetch)) === "yes\n";
  }
}
