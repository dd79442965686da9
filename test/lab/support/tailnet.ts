/**
 * A tailnet of lab hosts, with the real tailscaled and the test control server of Tailscale's Go
 * module.
 */
import { execFileSync } from "node:child_process";
import { stderrProgress } from "#lab/progress";
import { ensureBuilt } from "#lab/toolchain/toolchain";
import { quote } from "#provider/shell-file";
import type { LabSite } from "./site";

export const ensureTailscale = () => ensureBuilt("tailscale", stderrProgress());

export class Tailnet {
  /** @param address of the host that runs the control server */
  constructor(
    private readonly site: LabSite,
    private readonly address: string,
  ) {}

  /**
   * Starts the control server, with the split DNS that an owner would enter in the admin console.
   */
  async start(host: string, domain: string, nameserver: string): Promise<void> {
    await this.install(host);
    await this.site.on(
      host,
      `systemd-run -q --unit testcontrol testcontrol -address ${this.address} -domain ${domain} -nameserver ${nameserver}`,
    );
  }

  /** @param up a command line of `tailscale up` */
  async join(host: string, up: string): Promise<void> {
    await this.install(host);
    await this.site.on(
      host,
      `set -e
      systemctl -q is-active tailscaled || systemd-run -q --unit tailscaled -p Type=notify tailscaled --no-logs-no-support
      ${up} --reset --timeout 60s --login-server http://${this.address}:9911`,
    );
  }

  private async install(host: string): Promise<void> {
    const login = (await this.site.loginTo(host)).map(quote).join(" ");
    const folder = quote(await ensureTailscale());
    execFileSync("sh", [
      "-c",
      `tar -C ${folder} -c tailscale tailscaled testcontrol | ssh ${login} tar -C /usr/local/bin -x --skip-old-files`,
    ]);
  }
}
