/**
 * Web apps get certificates from an ACME server, which visits them through the balancer, and keep
 * them in time. Not proved here: Let's Encrypt itself, and DNS.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { certifiedFor } from "../../support/certificate";
import { AcmeServer } from "../support/acme-server";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const folder = mkdtempSync(join(tmpdir(), "croft-acme-"));
const gate = "10.77.0.10";
const hostname = "visits.example.org";

function withPage(server: AcmeServer): string {
  const document = parseDocument(before);
  document.set("web", {
    domain: "example.org",
    certificates: "letsencrypt",
    email: "me@example.org",
    acme: { server: server.directory, authority: server.authority },
  });
  document.deleteIn(["releases", "visits", "expose"]);
  document.setIn(["releases", "visits", "page"], { name: "visits", service: "visits", port: 80 });
  return document.toString();
}

let site: LabSite;
let server: AcmeServer | undefined;
beforeAll(async () => {
  site = await LabSite.open();
  server = await AcmeServer.start("10.77.0.1", gate, folder);
  writeFileSync(inventory, withPage(server));
  // Puts the start page's image into the mirror.
  await site.lab("hosts");
  await site.up();
});
afterAll(async () => {
  server?.stop();
  writeFileSync(inventory, before);
  await site.up();
  // The next server knows nothing of the account.
  for (const node of ["node1", "node2", "node3"]) await site.on(node, "rm -rf /var/lib/croft/acme");
  rmSync(folder, { recursive: true });
});

/** Fetches the web app, trusting only the ACME server's CA. */
async function page(): Promise<string | undefined> {
  const root = join(folder, "root.pem");
  await site.on("workstation", `curl -skf ${server!.root} >${root}`);
  const at = `--resolve ${hostname}:443:${gate}`;
  const asked = `curl -sf --max-time 5 --cacert ${root} ${at} https://${hostname}/ || true`;
  return (await site.on("workstation", asked)) || undefined;
}

const certificate = "kubectl -n visits get secret visits-certificate";

test("the web app gets a certificate, and the next preview is empty", async () => {
  expect(await eventually("the web app", 60, page)).toContain("Welcome home");
  expect(await site.preview()).toEqual([]);
});

test("a key is in no state", async () => {
  const encoded = await site.on("workstation", `${certificate} -o 'jsonpath={.data.tls\\.key}'`);
  const [, line = "none"] = atob(encoded).split("\n");
  expect(line).toMatch(/^[\w+/=]{20,}$/);
  const state = await site.on("workstation", "pulumi stack export --show-secrets");
  expect(state).not.toContain(line);
  // As the Secret has it.
  expect(state).not.toContain(encoded);
});

test("a certificate that somebody deletes shows, and comes back", async () => {
  await site.on("workstation", "kubectl -n visits delete secret visits-certificate");
  expect((await site.preview()).map(({ op, name }) => `${op} ${name}`)).toEqual([
    "create web-visits",
  ]);
  await site.up();
  expect(await site.preview()).toEqual([]);
  await eventually("the web app", 30, page);
});

test("an old certificate is renewed by itself", async () => {
  const { certificate: old, key } = certifiedFor(hostname, -70, 20);
  const base64 = (text: string) => Buffer.from(text).toString("base64");
  const data = { "tls.crt": base64(old), "tls.key": base64(key) };
  const patch = JSON.stringify({ data });
  await site.on(
    "workstation",
    `kubectl -n visits patch secret visits-certificate -p '${patch}' >/dev/null`,
  );
  await eventually("the old certificate", 30, async () =>
    (await page()) === undefined ? true : undefined,
  );
  for (const node of ["node1", "node2", "node3"])
    await site.on(node, "systemctl restart croft-certificates.service");
  await eventually("a new certificate", 60, page);
  expect(await site.preview()).toEqual([]);
});
