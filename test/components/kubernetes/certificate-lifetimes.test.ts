/**
 * Years pass for the tls plugin under the real engine. Not proved here: that the original plugin
 * renews as its stand-in does.
 */
import { X509Certificate } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { standInProject } from "../../support/engine-project";
import { needs } from "../../support/prerequisites";

needs("engine");

const DAY = 86_400_000;
const compiled = (path: string) => `require(${JSON.stringify(resolve("dist/components", path))})`;
const program = `
  const { ClusterAuthorities } = ${compiled("kubernetes/cluster-authorities")};
  const { PageAuthority } = ${compiled("addons/web/certificate-authority")};
  const web = new PageAuthority("web", { site: "home", pages: [{ id: "wiki", host: "wiki.home.internal" }] });
  module.exports = { wiki: web.pages.wiki.certificate, client: new ClusterAuthorities("cluster").administrator.certificate };
`;
const clock = `if (/pulumi-resource-tls$/.test(process.argv[1] ?? "")) {
  const { now } = Date;
  Date.now = () => now() + process.env.DAYS * ${DAY};
}`;

test(
  "every run leaves more than 400 days, and warns as early of a CA's expiry",
  { timeout: 600_000 },
  async () => {
    const project = standInProject(program);
    const file = join(project.folder, "clock.cjs");
    writeFileSync(file, clock);
    const after = (days: number) => ({ NODE_OPTIONS: `--require ${file}`, DAYS: String(days) });
    await project.pulumi("stack", "init", "trial");

    await project.up(after(0));
    expect(await project.preview(after(365))).toEqual([]);

    expect(await project.up(after(419))).not.toContain("the CA of");
    const outputs = JSON.parse(
      await project.pulumi("stack", "output", "--json", "--show-secrets"),
    ) as Record<string, string>;
    const daysLeft = (pem: string) =>
      Math.round((Date.parse(new X509Certificate(pem).validTo) - Date.now()) / DAY) - 419;
    expect(Object.values(outputs).map(daysLeft)).toEqual([820, 820]);

    const late = await project.up(after(3650 - 449));
    expect(late).toMatch(/warning: the CA of the cluster expires on \d{4}-\d\d-\d\d, /);
    expect(late).toMatch(/warning: the CA of the web apps expires on /);
  },
);
