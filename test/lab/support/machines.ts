import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { containerState, ensureHosts, startHost } from "#lab/twin/hosts";
import { ensureImage } from "#lab/twin/image";
import type { TwinHost } from "#lab/twin/plan";
import { removeHost } from "#lab/twin/remove";
import { Twin } from "#lab/twin/twin";
import type { Hardware } from "../../devices/maas/simulator";

/** The containers of a twin, as machines that have an outlet, and that MaaS installs. */
export class Machines implements Hardware {
  constructor(private readonly twin: Pick<Twin, "docker" | "paths" | "plan" | "strays">) {}

  /** @param stack one whose hosts exist */
  static async of(stack: string): Promise<Machines> {
    return new Machines(await Twin.existing(stack));
  }

  get names(): string[] {
    return this.twin.plan.hosts.map(({ name }) => name);
  }

  addressOf(name: string): string {
    return this.host(name).address;
  }

  /** Ends a machine without a shutdown. It may have ended by itself, or be about to. */
  async cutPower(name: string): Promise<void> {
    const { docker } = this.twin;
    const { container } = this.host(name);
    await docker.try("kill", container);
    await docker.run("wait", container);
  }

  /** Starts a machine that is off, as its firmware does when power returns. */
  async givePower(name: string): Promise<void> {
    const { docker, paths } = this.twin;
    if ((await this.stateOf(name)) !== "running") await startHost(docker, this.host(name), paths);
  }

  /** When a machine went off, in milliseconds since 1970; undefined while it is on. */
  async offSince(name: string): Promise<number | undefined> {
    if ((await this.stateOf(name)) === "running") return undefined;
    const { container } = this.host(name);
    const time = await this.twin.docker.run("inspect", "-f", "{{.State.FinishedAt}}", container);
    return Date.parse(time.trim());
  }

  async erase(name: string): Promise<void> {
    await removeHost(this.twin.docker, this.host(name));
  }

  /** What cloud-init does with the user data, and MaaS with the user's key. */
  async install(name: string, userData: string): Promise<void> {
    const { paths } = this.twin;
    const { ssh_keys: keys } = parse(userData) as { ssh_keys: Record<string, string> };
    // The lab gives a new container the key that it finds here.
    const key = join(paths.hostKeys, name);
    writeFileSync(key, keys["ed25519_private"]!, { mode: 0o600 });
    writeFileSync(`${key}.pub`, `${keys["ed25519_public"]}\n`);
    await this.create(name);
  }

  /**
   * Gives a machine, also an erased one, a fresh system with a new host key. Its other disks are
   * emptied, unless they are kept.
   */
  async reinstall(name: string, { keepsDisks = false } = {}): Promise<void> {
    const { docker, paths } = this.twin;
    if ((await this.stateOf(name)) !== undefined)
      await removeHost(docker, { ...this.host(name), ...(keepsDisks && { disks: [] }) });
    for (const file of [name, `${name}.pub`]) rmSync(join(paths.hostKeys, file));
    await this.create(name);
  }

  private async create(name: string): Promise<void> {
    const { docker, paths, plan, strays } = this.twin;
    const image = await ensureImage(docker, () => undefined);
    const own = { ...plan, hosts: [this.host(name)] };
    const others = [...plan.hosts, ...strays].filter((host) => host.name !== name);
    await ensureHosts(docker, image, own, others, paths, () => undefined);
  }

  private stateOf(name: string): Promise<string | undefined> {
    return containerState(this.twin.docker, this.host(name));
  }

  private host(name: string): TwinHost {
    return this.twin.plan.hosts.find((host) => host.name === name)!;
  }
}
