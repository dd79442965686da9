/**
 * The wildcard certificate, and web apps outside the cluster.
 * test/lab/web/wildcard-certificate.test.ts has the real lego and Traefik.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import {
  dnsVariableFaults,
  webAppHosts,
  planWeb,
  webArtifactFaults,
} from "#components/addons/web/plan";
import { renderTraefik } from "#components/addons/web/render";
import { renderRenewalFiles, renderVariables } from "#components/addons/web/render-acme";
import { renderOutside } from "#components/addons/web/render-outside";
import { webSection } from "#components/addons/web/schema";
import type { Site } from "#inventory/site";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf } from "#test/support/datacentre";
import { ancestors } from "#test/support/graph";
import { record } from "#test/support/record";
import { smallSite } from "#test/support/site";

const page = { name: "read", service: "wiki", port: 80 };
const siteWith = (certificates: "own" | "letsencrypt", dnsProvider?: string) =>
  smallSite({
    releases: [
      { name: "wiki", namespace: "notes", chart: "charts/visits", values: {}, pages: [page] },
    ],
    web: webSection.facts({
      domain: "example.org",
      certificates,
      dnsProvider,
      from: "internet",
      startPage: false,
      pages: { router: "https://192.0.2.1/", files: "http://192.0.2.5:5000" },
      fromInternet: ["files"],
    })!,
  });
const site = siteWith("letsencrypt", "cloudflare");

test("the hostnames of all web apps", () => {
  expect(webAppHosts(site)).toEqual([
    "read.example.org",
    "files.example.org",
    "router.example.org",
  ]);
  expect(webAppHosts(smallSite())).toEqual([]);
});

test("an app outside the cluster is reachable only from home, unless it is opened to the internet", () => {
  const [host, other, ...rest] = site.hosts;
  const hosts = [
    { ...host!, address: "2001:db8:1::5" },
    { ...other!, address: "2001:db8:2::5", facing: "internet" as const },
    ...rest,
  ];
  const { http } = parse(renderOutside(planWeb({ ...site, hosts })!.outside!).data["pages.yaml"]);
  const entryPoints = ["https"];
  expect(http.routers).toEqual({
    files: { entryPoints, rule: "Host(`files.example.org`)", service: "files" },
    router: {
      priority: 1e15 + 45,
      entryPoints,
      rule: "Host(`router.example.org`)",
      service: "router",
      middlewares: ["home"],
    },
  });
  expect(http.middlewares.home.ipAllowList.sourceRange.join(" ")).toBe(
    "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7 10.9.8.0/24 2001:db8:1::/64",
  );
});

test("Traefik has a memory limit", () =>
  expect(
    renderTraefik(planWeb(site)!, "traefik").spec.template.spec.containers[0]!.resources.limits,
  ).toEqual({ memory: "512Mi" }));

test.each([
  ["cloudflare", ["CF_DNS_API_TOKEN"], undefined],
  ["ovh", ["OVH_ACCESS_TOKEN"], undefined],
  ["cloudflare", [], "run `npx croft secret set lego:CLOUDFLARE_DNS_API_TOKEN`"],
  ["porkbun", ["PORKBUN_API_KEY"], "run `npx croft secret set lego:PORKBUN_SECRET_API_KEY`"],
  ["ovh", [], "run `npx croft secret set lego:VARIABLE` for each of those that"],
  ["exec", ["EXEC_PATH", "my-token"], "run `pulumi config rm lego:my-token`"],
])("%s with the variables %j", (provider, known, advice) =>
  expect(dnsVariableFaults(siteWith("letsencrypt", provider), known)).toEqual(
    advice ? [{ path: "web.dnsProvider", reason: expect.stringContaining(advice) }] : [],
  ),
);

test("lego must be locked only with a provider", () => {
  const { lock, ...others } = everyArtifact();
  const without = { ...others, lock: lock.filter(({ name }) => name !== "lego") };
  expect(webArtifactFaults(site, without).map(({ path }) => path)).toEqual([
    expect.stringMatching(/^artifacts\.lego\//),
  ]);
  expect(webArtifactFaults(siteWith("letsencrypt"), without)).toEqual([]);
});

test("lego queries public resolvers, and its failure is reported without the token", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-wildcard-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = renderRenewalFiles(planWeb(site)!, site.hosts[2]!);
  files["/usr/local/lib/croft/web/settings"] +=
    "accounts=. work=. lego=./lego variables=./variables\n";
  files["variables"] = renderVariables({ TOKEN: "it's $a (token)", TTL: "1" });
  files["lego"] = '#!/bin/sh\necho "$* ?$TOKEN&$TOKEN"; exit 1';
  files["kubectl"] = "#!/bin/sh\n";
  for (const [path, text] of Object.entries(files))
    writeFileSync(join(folder, basename(path)), text, { mode: 0o755 });
  const { status, stderr } = spawnSync("sh", ["./certificates.sh", "a/b", "*.example.org"], {
    cwd: folder,
    env: { PATH: `${folder}:${process.env["PATH"]}` },
    encoding: "utf8",
  });
  expect(status).toBe(1);
  expect(stderr).toContain(
    "--domains *.example.org --dns cloudflare --dns.resolvers 1.1.1.1,9.9.9.9 ",
  );
  expect(stderr).toContain(" ?[TOKEN]&[TOKEN]\n");
});

const ingress = "kubernetes:networking.k8s.io/v1:Ingress";
const built = (of: Site) =>
  record(() => {
    const secrets = new Map([["lego:CF_DNS_API_TOKEN", pulumi.output("token")]]);
    return datacentreOf("small", { site: of, artifacts: everyArtifact(), secrets }).outputs;
  });

test("one certificate covers all web apps, and the token is secret", async () => {
  const { resources, outputs, lookUp } = await built(site);
  const children = resources
    .filter((r) => /^croft:web:(AcmeCertificates|DnsChallenge) web$/.test(r.parent ?? ""))
    .map((r) => `${r.type} ${r.name}`)
    .sort();
  const onHosts = ["Artifact", "File", "Service"].flatMap((kind) =>
    [1, 2].map((n) => `croft:host:${kind} web-node${n}`),
  );
  expect(children).toEqual([
    ...onHosts,
    "croft:web:Certificate web",
    "croft:web:EarlyCertificate web",
  ]);
  const before = ancestors(resources);
  expect([...before.get("croft:web:Certificate web")!]).toEqual(expect.arrayContaining(onHosts));
  // Broken by: a cluster that takes the new names, although the CA may still refuse them.
  expect([...before.get("croft:kubernetes:Cluster kubernetes")!]).toContain(
    "croft:web:EarlyCertificate web",
  );
  // Broken by: a web app that drops its former certificate before Traefik has the wildcard.
  expect([...before.get(`${ingress} web-wiki`)!]).toContain(`${ingress} web.keyring`);
  expect(JSON.stringify(lookUp(ingress, "web-wiki").inputs)).not.toContain("secretName");
  const file = lookUp("croft:host:File", "web-node1");
  expect(file.secrets).toContain("content");
  expect(file.inputs).toMatchObject({ mode: "0600", sensitive: true });
  expect(outputs["pages"]).toEqual({
    wiki: "https://read.example.org/",
    files: "https://files.example.org/",
    router: "https://router.example.org/",
  });
});

test.each([
  ["own", "kubernetes:core/v1:Secret", "page"],
  ["letsencrypt", "croft:web:Certificate", "certificate"],
] as const)(
  "without a provider, each outside app has a certificate: %s",
  async (by, type, suffix) => {
    const { resources, lookUp } = await built(siteWith(by));
    const tls = ["files", "router"].map((name) => ({
      hosts: [`${name}.example.org`],
      secretName: `${name}-${suffix}`,
    }));
    expect(lookUp(ingress, "web.keyring").inputs).toMatchObject({ spec: { tls } });
    expect(JSON.stringify(lookUp(type, "web-files").inputs)).toContain(`files-${suffix}`);
    expect([...ancestors(resources).get(`${ingress} web.keyring`)!]).toContain(`${type} web-files`);
  },
);
