/**
 * The site's root certificate under the real engine, with OpenSSL and Chromium. Not proved here:
 * phones, and the real `tls` plugin.
 */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { withBrowser } from "#test/lab/support/browser";
import { type EngineProject, standInProject } from "#test/support/engine-project";
import { needs } from "#test/support/prerequisites";

needs("engine");

const long = { timeout: 600_000 };

/**
 * It also signs for a name outside the domain, as a thief of its key would.
 * @param isOld whether it creates the CA as Croft 0.3.0 did
 */
const program = (domain: string, isOld = false) => `
  const { PageAuthority } = require(${JSON.stringify(resolve("dist/components/addons/web/certificate-authority"))});
  const pages = [{ id: "wiki", host: "wiki.${domain}" }, { id: "bank", host: "bank.test" }];
  const asBefore = ({ type, props, opts }) => type.endsWith("SelfSignedCert") ? { props: { ...props, subject: { commonName: "Croft home" } }, opts } : undefined;
  const authority = new PageAuthority("web", { site: "home", domain: "${domain}", pages }, { transformations: ${isOld} ? [asBefore] : [] });
  module.exports = { root: authority.certificate, ...authority.pages };`;

type Outputs = { root: string } & Record<"wiki" | "bank", { certificate: string; key: string }>;

const outputsOf = async (project: EngineProject) =>
  JSON.parse(await project.pulumi("stack", "output", "--json", "--show-secrets")) as Outputs;

async function created(text: string) {
  const project = standInProject(text);
  await project.pulumi("stack", "init", "trial");
  await project.up();
  return { project, ...(await outputsOf(project)) };
}

function verify({ folder }: EngineProject, root: string, { certificate }: Outputs["wiki"]): string {
  const file = join(folder, "root.crt");
  writeFileSync(file, root);
  const { stdout, stderr } = spawnSync(
    "openssl",
    ["verify", "-x509_strict", "-purpose", "sslserver", "-CAfile", file],
    { input: certificate, encoding: "utf8" },
  );
  return stdout + stderr;
}

async function serve({ certificate: cert, key }: Outputs["wiki"]): Promise<number> {
  const server = createServer({ cert, key }, (_, response) => response.end("hello"));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

const replacing = (project: EngineProject, pattern: string) =>
  project.pulumi("up", "--yes", "--replace", pattern);

test(
  "a new root is valid only for its domain, and another domain needs another root",
  long,
  async () => {
    const { project, root, wiki, bank } = await created(program("home.test"));
    expect(await project.pulumi("stack", "output", "root")).toContain("BEGIN CERTIFICATE");
    expect(project.stateText()).not.toContain("PRIVATE KEY");
    expect(verify(project, root, wiki)).toContain("OK");
    expect(verify(project, root, bank)).toContain("permitted subtree violation");
    await withBrowser({ domain: "test", address: "127.0.0.1", authority: root }, async (page) => {
      expect((await page.goto(`https://wiki.home.test:${await serve(wiki)}`))?.status()).toBe(200);
      await expect(page.goto(`https://bank.test:${await serve(bank)}`)).rejects.toThrow(
        "ERR_CERT_",
      );
    });
    expect(await project.preview()).toEqual([]);

    project.program(program("cabin.test"));
    const { code, output } = await project.run(["preview"]);
    expect(code).not.toBe(0);
    expect(output).toContain("valid only for home.test, so cabin.test needs a new one");
    await replacing(project, /--replace '(.*?)'/.exec(output)![1]!);
    const next = await outputsOf(project);
    expect(verify(project, next.root, next.wiki)).toContain("OK");
    expect(await project.preview()).toEqual([]);
  },
);

test("a root without constraints stays until its owner replaces it", long, async () => {
  const { project, root, bank } = await created(program("home.test", true));
  expect(verify(project, root, bank)).toContain("OK");
  await project.pulumi(
    "state",
    "delete",
    "--yes",
    /urn:[^"]*ConstrainedRoot::web/.exec(await project.state())![0],
  );
  project.program(program("home.test"));
  expect(await project.preview()).toEqual([{ op: "create", name: "web", fields: [] }]);
  project.program(program("cabin.test"));
  await project.up();
  expect((await outputsOf(project)).root).toBe(root);

  await replacing(project, "**PageAuthority$tls**::web");
  const next = await outputsOf(project);
  expect(verify(project, next.root, next.bank)).toContain("permitted subtree violation");
  expect(verify(project, root, next.bank)).toContain("verification failed");
});
