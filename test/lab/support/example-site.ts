import { expect } from "vitest";
import { Twin } from "../../../lab/twin/twin";
import { LabSite } from "./site";

/** The twin of an example stack, used with plain `pulumi`. */
export class ExampleSite {
  site!: LabSite;

  constructor(readonly stack: string) {}

  /** Runs `npx croft lab --stack STACK`, which ends with `pulumi up`. @returns the fields that it lists as replaced or left out */
  async raise(): Promise<string[]> {
    const closing = await LabSite.unopened(this.stack).lab("up");
    this.site = await LabSite.open(this.stack);
    const [, list = ""] = closing.split("The twin differs from the inventory:");
    return list.match(/(?<=^ {2})\S+(?= is (replaced|left out))/gm) ?? [];
  }

  /** The inventory stays. */
  remove = () => LabSite.unopened(this.stack).lab("down");

  /** A web app's answer, with the site's own root certificate. @param server the host that is asked */
  async visit(host: string, server: string, ...options: readonly string[]): Promise<string> {
    const { address } = (await Twin.existing(this.stack)).host(server);
    const resolve = `--resolve ${host}:443:${address}`;
    return this.site.on(
      "workstation",
      `pulumi stack output webAuthority | curl -sS --max-time 20 --cacert /dev/stdin ${resolve} ${options.join(" ")} https://${host}/ 2>&1 || true`,
    );
  }

  async croft(...args: readonly string[]): Promise<string> {
    const line = ["dist/program/croft.js", ...args, "--stack", this.stack];
    const { code, stdout, stderr } = await this.site.run("node", line, 1500);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  /** The preview has no step, and warns only of what the twin changes. */
  async expectEmptyPreview(): Promise<void> {
    const { steps, remarks } = await this.site.previewWithRemarks();
    const warnings = remarks.filter(({ text }) => /^warning: (?!.*the twin)/.test(text));
    expect([steps, warnings]).toEqual([[], []]);
  }
}
