/** Certificates by ACME. That a CA issues them is shown in test/lab/web/acme.test.ts. */
import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { planHost } from "#components/host/plan";
import { layers } from "#components/layers";
import { observeCertificate } from "#components/addons/web/live/acme/observe";
import { planWeb } from "#components/addons/web/plan";
import { renderRenewalFiles, renderChallengeRoute } from "#components/addons/web/render-acme";
import { webSection } from "#components/addons/web/schema";
import { everyArtifact } from "#test/support/artifacts";
import { certifiedFor } from "#test/support/certificate";
import { datacentreOf } from "#test/support/datacentre";
import { ancestors } from "#test/support/graph";
import { record } from "#test/support/record";
import { smallSite } from "#test/support/site";
import { needs } from "#test/support/prerequisites";

needs("openssl");

const wiki = {
  name: "wiki",
  namespace: "notes",
  chart: "charts/visits",
  values: {},
  pages: [{ name: "read", service: "wiki-http", port: 8081 }],
};
const site = smallSite({ web: { domain: "home.internal" }, releases: [wiki] });
const page = {
  id: "wiki",
  at: "releases.wiki.page",
  release: "wiki",
  namespace: "notes",
  host: "read.home.internal",
  service: "wiki-http",
  port: 8081,
};
const acme = { server: "https://acme.example.org/directory", email: "me@example.org" };
const certified = { ...site, web: { domain: "example.org", acme } };
const folder = mkdtempSync(join(tmpdir(), "croft-acme-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** A web app's certificate, in base64. */
const lasting = (begin: number, end: number) =>
  Buffer.from(certifiedFor("read.example.org", begin, end).certificate).toString("base64");

test("every control plane has the files that obtain certificates, and no other host", () => {
  const of = (name: string) =>
    planHost(
      layers,
      certified,
      certified.hosts.find((h) => h.name === name)!,
    );
  expect(of("node2").packages).toContain("lego");
  expect(of("node2").files["/usr/local/lib/croft/web/settings"]).toContain("address='10.9.8.22'\n");
  expect(of("gate1").packages).not.toContain("lego");
  expect(planHost(layers, site, site.hosts[2]!).packages).not.toContain("lego");
});

test("without an email address, the account has the domain's", () =>
  expect(webSection.facts({ domain: "example.org", certificates: "letsencrypt" })?.acme).toEqual({
    server: "https://acme-v02.api.letsencrypt.org/directory",
    email: "hostmaster@example.org",
  }));

test.each(["a", "a".repeat(63)])(
  "the challenge route ranks above the web app %s, and below cert-manager's",
  (name) => {
    const host = `${name}.example.org`;
    const { annotations } = renderChallengeRoute({
      ...planWeb(certified)!,
      pages: [{ ...page, host, from: "internet", priority: 0 }],
    }).ingress.metadata;
    const priority = Number(annotations["traefik.ingress.kubernetes.io/router.priority"]);
    const proof = `/.well-known/acme-challenge/${"t".repeat(43)}`;
    expect(priority).toBeGreaterThan(`Host("${host}") && PathPrefix("/")`.length);
    expect(priority).toBeLessThan(`Host("b.example.org") && Path("${proof}")`.length);
  },
);

const declared = {
  members: [],
  secret: "notes/wiki-certificate",
  hostname: "read.example.org",
  server: acme.server,
  standing: "in time",
};
const row = (certificate: string, secret = declared.secret) =>
  `${secret} ${acme.server} read.example.org ${certificate}\n`;

test("what a read finds", () => {
  const found = (list: string) => observeCertificate(declared, list);
  expect(found(row(lasting(-70, 20)))).toEqual(declared);
  expect(found(row(lasting(-80, 10)))?.standing).toMatch(/^expires 20\d\d-\d\d-\d\d$/);
  expect(found(row(lasting(-91, -1)))?.standing).toMatch(/^expired /);
  expect(found(row("eA=="))?.standing).toBe("damaged");
  expect(found(row(lasting(-1, 89), "notes/wiki"))).toBe(undefined);
  const other = {
    ...declared,
    hostname: "wiki.example.org",
    server: "https://other.example.org/",
  };
  expect(observeCertificate(other, row(lasting(-1, 89)))).toEqual({ ...other, ...declared });
});

// The commands that the script calls are stand-ins: test/lab/web/acme.test.ts has the real ones.
test.each([
  [4, "--no-bundle", /^--accept-tos .* --http\.port 10\.9\.8\.21:8406 --domains \S+ run\n$/],
  [5, "--http.address", /^run --accept-tos .* --http\.address 10\.9\.8\.21:8406 --domains \S+\n$/],
])(
  "each hour, one control plane renews what has less than a third of its life left: lego %i",
  (_, help, call) => {
    const host = { ...site.hosts[2]!, name: "leader" };
    const files = renderRenewalFiles(planWeb(certified)!, host);
    for (const [path, text] of Object.entries(files))
      writeFileSync(
        join(folder, path.slice(path.lastIndexOf("/") + 1)),
        text.replace("/var/lib/croft/acme", join(folder, "acme")).replace("'/run'", `'${folder}'`),
      );
    const rows = [row(lasting(-61, 29), "a/old"), row(lasting(-59, 31), "a/new")].join("");
    const commands = {
      uname: "echo $NAME",
      // Ends the loop.
      sleep: `echo $1 >${folder}/slept; kill $PPID`,
      curl: "echo 502",
      kubectl: `case "$*" in
        *lease*) echo leader_1 ;;
        *endpointslice*) echo ${host.meshAddress} ;;
        "get secrets"*) printf '%s' '${rows}' ;;
        "create secret"*) echo "$@" >>${folder}/made ;;
        *) cat ;;
      esac`,
      lego: `case "$*" in *--help) echo ${help} ;; *) echo "$*" >${folder}/asked ;; esac`,
    };
    mkdirSync(join(folder, "bin"), { recursive: true });
    for (const [name, text] of Object.entries(commands)) {
      writeFileSync(join(folder, "bin", name), `#!/bin/sh\n${text}\n`);
      chmodSync(join(folder, "bin", name), 0o755);
    }
    const run = (name: string) => {
      writeFileSync(join(folder, "made"), "");
      const env = { ...process.env, PATH: `${folder}/bin:${process.env["PATH"]}`, NAME: name };
      expect(() =>
        execFileSync("sh", [join(folder, "certificates.sh")], { env, stdio: "pipe" }),
      ).toThrow();
      return readFileSync(join(folder, "made"), "utf8");
    };
    expect(run("leader")).toMatch(/^create secret tls old --namespace a [^\n]*\n$/);
    expect(readFileSync(join(folder, "asked"), "utf8")).toMatch(call);
    expect(readFileSync(join(folder, "slept"), "utf8")).toBe("3600\n");
    expect(run("lead")).toBe("");
  },
);

test("children, and no root certificate", async () => {
  const release = { ...wiki, pages: [{ ...wiki.pages[0]!, service: "wiki" }] };
  const small = { ...certified, releases: [release] };
  const { resources, outputs, lookUp } = await record(
    () => datacentreOf("small", { site: small, artifacts: everyArtifact() }).outputs,
  );
  const within = resources
    .filter((r) => r.parent === "croft:web:AcmeCertificates web")
    .map((r) => `${r.type} ${r.name}`)
    .sort();
  expect(within).toEqual([
    "croft:host:Service web-node1",
    "croft:host:Service web-node2",
    "croft:web:Certificate web-wiki",
    "kubernetes:core/v1:Service web",
    "kubernetes:networking.k8s.io/v1:Ingress web",
  ]);
  expect(outputs["webAuthority"]).toBe(undefined);
  const ingress = lookUp("kubernetes:networking.k8s.io/v1:Ingress", "web-wiki");
  expect(JSON.stringify(ingress.inputs)).toContain('"secretName":"wiki-certificate"');
  // Broken by: a certificate before the Ingress that routes its CA's challenges.
  const before = ancestors(resources).get("croft:web:Certificate web-wiki");
  expect([...before!]).toEqual(
    expect.arrayContaining([
      "kubernetes:networking.k8s.io/v1:Ingress web",
      "croft:host:Service web-node2",
      "kubernetes:helm.sh/v3:Release releases-wiki",
    ]),
  );
});
