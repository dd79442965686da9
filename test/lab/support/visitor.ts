import { twinNetwork } from "#lab/twin/plan";
import { quote } from "#provider/shell-file";
import { addressIn } from "./own-site";
import { LabSite } from "./site";

/**
 * A machine in a twin's home network that is no part of the site: a network namespace without any
 * route beyond that network.
 */
export class Visitor {
  private readonly name: string;

  constructor(private readonly stack: string) {
    this.name = `v-${stack}`;
  }

  async arrive(): Promise<void> {
    const { name, stack } = this;
    await this.leave();
    await this.onWorkstation(`set -e; ip netns add ${name}
      ip link add ${name} master ${twinNetwork(stack).bridge} up type veth peer name eth0 netns ${name}`);
    await this.sh(
      `ip address add ${addressIn(stack, 99)}/24 dev eth0; ip link set eth0 up; ip link set lo up`,
    );
  }

  leave = () =>
    this.onWorkstation(`ip link delete ${this.name}; ip netns delete ${this.name} || :`);

  sh = (text: string) => this.onWorkstation(`ip netns exec ${this.name} bash -ec ${quote(text)}`);

  /** @returns the HTTP status, or 0 if there is no answer */
  async status(curlArguments: string): Promise<number> {
    return Number(
      await this.sh(
        `curl -skg --noproxy '*' -m 10 -o /dev/null -w '%{http_code}' ${curlArguments} || :`,
      ),
    );
  }

  private onWorkstation(text: string): Promise<string> {
    return LabSite.unopened(this.stack).on("workstation", text);
  }
}
