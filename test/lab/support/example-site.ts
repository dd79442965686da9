import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { parseDocument } from "yaml";
import { Twin } from "#lab/twin/twin";
import { quote } from "#provider/shell-file";
import { LabSite } from "./site";

/** The twin of an example stack, used with plain `pulumi`. */
export class ExampleSite {
  site!: LabSite;
  private readonly inventory: string;

  /**
   * @param reductions what two cores need, by path: `{ "storage.replicas": 2 }`. `undefined`
   * removes a field.
   */
  constructor(
    readonly stack: string,
    private readonly reductions: Readonly<Record<string, unknown>> = {},
  ) {
    this.inventory = readFileSync(`stacks/${stack}.yaml`, "utf8");
  }

  /**
   * Runs `npx croft lab --stack STACK`, which ends with `pulumi up`.
   * @returns the fields that it lists as replaced or left out
   */
  async raise(): Promise<string[]> {
    const reduced = parseDocument(this.inventory);
    for (const [path, value] of Object.entries(this.reductions)) {
      if (value === undefined) reduced.deleteIn(path.split("."));
      else reduced.setIn(path.split("."), value);
    }
    if (Object.keys(this.reductions).length > 0) LabSite.declare(this.stack, String(reduced));
    const closing = await LabSite.unopened(this.stack).lab("up");
    this.site = await LabSite.open(this.stack);
    const [, list = ""] = closing.split("The twin differs from the inventory:");
    return list.match(/(?<=^ {2})\S+(?= is (replaced|left out))/gm) ?? [];
  }

  /** Removes the twin, and undoes the reductions. */
  async remove(): Promise<void> {
    await LabSite.unopened(this.stack).lab("down");
    LabSite.declare(this.stack, this.inventory);
  }

  /** A host's address in the twin. */
  async addressOf(host: string): Promise<string> {
    return (await Twin.existing(this.stack)).host(host).address;
  }

  /**
   * The targets that Prometheus has not reached in its last attempt.
   * @param host the monitoring host
   */
  async unreachedTargets(host: string): Promise<object[]> {
    const url = new URL("/api/v1/query", await this.site.output("prometheus")).href;
    // In the lab's image of Ceph, the standby manager serves no metrics.
    const query = 'query=up{job!="ceph"} or max by (job) (up{job="ceph"})';
    const answer = await this.site.on(
      host,
      `curl -sfG ${quote(url)} --data-urlencode ${quote(query)}`,
    );
    const { data } = JSON.parse(answer) as {
      data: { result: { metric: object; value: [time: number, up: string] }[] };
    };
    expect(data.result).not.toEqual([]);
    return data.result.filter(({ value }) => value[1] !== "1").map(({ metric }) => metric);
  }

  /**
   * A web app's answer, with the site's own root certificate.
   * @param address of the server that is asked
   */
  async visit(host: string, address: string, ...options: readonly string[]): Promise<string> {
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
