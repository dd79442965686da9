/**
 * All web apps share a DNS-01 certificate, including those on a host outside the cluster. Not
 * proved here: Let's Encrypt, a real DNS provider, and lego's wait for that provider's servers.
 */
import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { quote } from "#provider/shell-file";
import { certifiedFor } from "../../support/certificate";
import { AcmeServer } from "../support/acme-server";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const folder = mkdtempSync(join(tmpdir(), "croft-wildcard-"));
const root = join(folder, "root.pem");
const gate = "10.77.0.10";
const nodes = ["node1", "node2", "node3"];
const hook = "/usr/local/bin/dns-hook";
const token = randomUUID();
// Pebble's DNS server names no servers of a zone, which lego could wait for.
const variables = { EXEC_PATH: hook, TOKEN: token, LEGO_DNS_PROPAGATION_DISABLE_ANS: "true" };

function withPages({ directory, authority, resolver }: AcmeServer): string {
  const document = parseDocument(before);
  document.set("web", {
    domain: "example.org",
    certificates: "letsencrypt",
    acme: { server: directory, authority },
    dnsProvider: "exec",
    dnsResolvers: [resolver],
    pages: { files: `http://${gate}:8098`, device: `https://${gate}:8099` },
    fromInternet: ["files"],
  });
  document.deleteIn(["releases", "visits", "expose"]);
  document.setIn(["releases", "visits", "page"], { name: "visits", service: "visits", port: 80 });
  return document.toString();
}

/** Answers with its port, at the second with a certificate of its own making. */
const program = `
import ssl, threading
from http.server import BaseHTTPRequestHandler, HTTPServer
class Port(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Length", "9")
        self.end_headers()
        self.wfile.write(b"port %d" % self.server.server_port)
plain, secure = [HTTPServer(("${gate}", port), Port) for port in (8098, 8099)]
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/run/device.pem")
secure.socket = context.wrap_socket(secure.socket, server_side=True)
threading.Thread(target=plain.serve_forever).start()
secure.serve_forever()`;

let site: LabSite;
let server: AcmeServer | undefined;
const config = (args: string) =>
  site.on("workstation", `pulumi config --config-file "$PULUMI_OPTION_CONFIG_FILE" ${args}`);

beforeAll(async () => {
  site = await LabSite.open();
  server = await AcmeServer.start("10.77.0.1", gate, folder);
  const guarded = server.dnsHook.replace("\n", `\n[ "$TOKEN" = ${token} ] || exit 1\n`);
  for (const node of nodes)
    await site.on(node, `printf %s ${quote(guarded)} >${hook}; chmod +x ${hook}`);
  const { certificate, key } = certifiedFor("device.invalid", -1, 1);
  await site.on("gate", `printf %s ${quote(certificate + key)} >/run/device.pem`);
  await site.on("gate", `systemd-run -q --collect --unit=outside python3 -c ${quote(program)}`);
  writeFileSync(inventory, withPages(server));
  // The mirror gets lego only for a site with a DNS provider.
  await site.lab("hosts");
});
afterAll(async () => {
  server?.stop();
  rmSync(folder, { recursive: true });
  writeFileSync(inventory, before);
  for (const name of Object.keys(variables)) await config(`rm lego:${name}`);
  await site.on("gate", "systemctl stop outside.service; rm -f /run/device.pem");
  // The next server knows nothing of the account.
  for (const node of nodes) await site.on(node, `rm -rf /var/lib/croft/acme ${hook}`);
  await site.up();
  const left = "ls /etc/croft/dns-provider /usr/local/lib/croft/lego/lego 2>/dev/null || true";
  expect(await site.on("node1", left)).toBe("");
});

/** Prints body and status of a web app. */
const curl = (name: string, options: string) =>
  `curl -s -m 5 -w ' %{http_code}' ${options} --resolve ${name}.example.org:443:${gate} https://${name}.example.org/ || true`;

/** Fetches the web app, trusting only the ACME server's CA. */
const soon = (name: string) =>
  expect.poll(() => site.on("workstation", curl(name, `--cacert ${root}`)), {
    timeout: 90_000,
    interval: 1000,
  });

test("a provider without its login is refused", async () => {
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(code).not.toBe(0);
  expect(stdout + stderr).toContain(
    "web.dnsProvider: there are no credentials for exec; run `npx croft secret set lego:EXEC_PATH`",
  );
});

test("a release and two external web apps share one certificate, and the next preview is empty", async () => {
  for (const [name, value] of Object.entries(variables))
    await config(`set ${value === token ? "--secret" : "--plaintext"} lego:${name} ${value}`);
  const steps = await site.up();
  expect(
    steps.filter(({ kind }) => kind === "croft:web:Certificate").map(({ name }) => name),
  ).toEqual(["web"]);
  await site.on("workstation", `curl -skf ${server!.root} >${root}`);
  await soon("visits").toContain("Welcome home");
  await soon("files").toBe("port 8098 200");
  await soon("device").toBe("port 8099 200");
  expect(await site.preview()).toEqual([]);
});

test("a visitor with a public address gets only the web app that is for the internet", async () => {
  const visitor = "203.0.113.9";
  const visit = (name: string) =>
    expect.poll(() => site.on("gate", curl(name, `-k --interface ${visitor}`)), {
      timeout: 30_000,
    });
  await site.on("gate", `ip address add ${visitor}/32 dev lo`);
  try {
    await visit("files").toBe("port 8098 200");
    await visit("device").toBe("Forbidden 403");
  } finally {
    await site.on("gate", `ip address del ${visitor}/32 dev lo`);
  }
});

test("an old certificate is renewed by itself", async () => {
  const { certificate, key } = certifiedFor("*.example.org", -70, 20);
  const patch = JSON.stringify({ stringData: { "tls.crt": certificate, "tls.key": key } });
  await site.on("workstation", `kubectl -n croft-web patch secret wildcard -p ${quote(patch)}`);
  await soon("files").toBe(" 000");
  for (const node of nodes) await site.on(node, "systemctl restart croft-certificates.service");
  await soon("files").toBe("port 8098 200");
});

test("the token is not readable in the state, nor for a host's other users", async () => {
  expect(await site.on("workstation", "pulumi stack export")).not.toContain(token);
  expect(await site.on("node1", "stat -c '%a %U' /etc/croft/dns-provider")).toBe("600 root\n");
});
