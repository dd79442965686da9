/**
 * Each way to install Croft outside its checkout, on the tests' own Node.js and on Node.js 24,
 * brings up a site of one machine from a TypeScript program and include. Not proved here: an
 * installation from a registry.
 */
import { symlinkSync } from "node:fs";
import { resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { condaPackages } from "#lab/mirror/images/applications/downloads";
import { NewUser } from "../support/new-user";
import { notes, passphrase, RecoverySite } from "../support/recovery";

const ownNode = parseInt(process.versions.node);
const cases = [
  { machine: "one", source: "a Git URL", node: 24 },
  { machine: "two", source: "a package", node: 24 },
  { machine: "three", source: "a Git URL", node: ownNode },
  { machine: "four", source: "a package", node: ownNode },
] as const;

const stack = "installations";
const site = new RecoverySite(
  stack,
  cases.map(({ machine }) => machine),
);
beforeAll(() => site.create());
afterAll(() => site.remove());

const apps = `import type { Inventory, Release, Stack } from "croft/inventory";

const notebook = (name: string): Release => ({
  ...${JSON.stringify(notes("1Gi"))},
  page: { name, port: 8080 },
});

export default ({ name }: Stack): Inventory => ({ releases: { notes: notebook(name) } });
`;

async function useNode24(user: NewUser): Promise<void> {
  const list = resolve("test/support/node-24.txt");
  await condaPackages(list).fetch(list, user.path("node"));
  symlinkSync(user.path("node/usr/local/bin/node"), user.path(".local/bin/node"));
}

test.each(cases)(
  "from $source on Node.js $node",
  { timeout: 3_600_000 },
  async ({ machine, source, node }) => {
    site.user.remove();
    const user = (site.user = new NewUser());
    site.controlPlane = machine;
    if (node !== ownNode) await useNode24(user);
    expect(await user.type("mkdir datacentre; node --version")).toContain(`v${node}.`);
    if (source === "a package") await site.install(".");
    else
      await user.type(`git clone --quiet ${process.cwd()} ~/croft
npm install --prefix . --prefer-offline --no-audit --allow-git=root git+file://$HOME/croft`);
    user.useMirrorOf(stack);
    // The language host that the lab builds does not read this option from Pulumi.yaml.
    user.environment["PULUMI_NODEJS_TYPESCRIPT"] = "true";

    await site.init([machine]);
    await user.type(
      "npx croft init --typescript && npm install --prefer-offline --no-audit --allow-git=root",
    );
    user.write("datacentre/stacks/apps.ts", apps);
    site.edit({ include: ["stacks/apps.ts"] });
    await site.firstUp();

    expect(await site.rows(["notes"], source)).toEqual({ notes: [source] });
    await user.type(`PULUMI_CONFIG_PASSPHRASE='${passphrase}' pulumi preview --expect-no-changes`);
    expect(await user.type("npm test")).toMatch(/pass 1[^]*fail 0/);
    await site.machines.lab("fault", "crash", machine);
  },
);
