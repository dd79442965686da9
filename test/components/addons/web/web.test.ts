/**
 * Web apps with a hostname and HTTPS: their plan, the balancers' part in it, and the graph. That
 * Traefik understands its options and serves them is shown in test/lab/web/web.test.ts.
 */
import { expect, test } from "vitest";
import { webAppsTopic } from "#components/addons/web/health/web-apps";
import { planListeners } from "#components/loadbalancer/plan";
import { renderBalancer } from "#components/loadbalancer/render";
import { planProbes } from "#components/addons/monitoring/plan";
import { planWeb, serviceFaults, webArtifactFaults } from "#components/addons/web/plan";
import { renderIngress, renderTraefik } from "#components/addons/web/render";
import { type Site, withRole } from "#inventory/site";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf } from "#test/support/datacentre";
import { ancestors } from "#test/support/graph";
import { record } from "#test/support/record";
import { smallSite } from "#test/support/site";

const wiki = {
  name: "wiki",
  namespace: "notes",
  chart: "charts/visits",
  values: {},
  pages: [{ name: "read", service: "wiki-http", port: 8081 }],
};
const site = smallSite({ web: { domain: "home.internal", from: "internet" }, releases: [wiki] });
const page = {
  id: "wiki",
  at: "releases.wiki.page",
  priority: 45,
  release: "wiki",
  namespace: "notes",
  host: "read.home.internal",
  service: "wiki-http",
  port: 8081,
  from: "internet" as const,
};
const withoutBalancers: Site = { ...site, hosts: site.hosts.slice(2) };

test("web apps are behind the first balancer, or the first worker on a site without balancers", () => {
  const certified = [{ id: "wiki", release: "wiki", namespace: "notes", host: page.host }];
  expect(planWeb(site)).toEqual({
    front: "192.0.2.11",
    balancers: ["10.9.8.11", "10.9.8.12"],
    guarded: [],
    pages: [page],
    certified,
    outside: { pages: [], home: expect.arrayContaining(["192.168.0.0/16"]) },
  });
  expect(planWeb(withoutBalancers)).toEqual({
    front: "192.0.2.21",
    guarded: [],
    balancers: [],
    pages: [page],
    certified,
    outside: { pages: [], home: expect.arrayContaining(["192.168.0.0/16"]) },
  });
  expect(planWeb(smallSite())).toBe(undefined);
});

// Broken by: taking any worker, although Traefik tolerates no taint.
test.each([
  ["camera:NoSchedule", false],
  ["camera:NoExecute", false],
  ["camera:PreferNoSchedule", true],
])("clients, probes and status use a worker with the taint %s: %s", (taint, isUsed) => {
  const [first, ...others] = withoutBalancers.hosts;
  const tainted = { ...first!, taints: [taint] };
  const changed = { ...withoutBalancers, hosts: [tainted, ...others] };
  const [, second] = withRole(changed, "worker");
  expect(planWeb(changed)!.front).toBe((isUsed ? tainted : second!).address);
  const targets = planProbes(changed).map(({ parameters }) => parameters["target"]);
  expect(targets.includes("https://10.9.8.21:443/")).toBe(isUsed);
  expect(JSON.stringify(webAppsTopic.questions(changed, tainted)).includes(page.host)).toBe(isUsed);
});

test.each([
  [[], "192.0.2.100"],
  [["camera:NoSchedule"], "192.0.2.22"],
])("if a holder of the virtual IP has the taints %j, web apps are at %s", (taints, front) => {
  const [first, ...others] = withRole(site, "worker").map((host) => ({
    ...host,
    roles: ["control-plane", "worker"] as const,
  }));
  const kubernetes = { ...site.kubernetes!, address: "192.0.2.100" };
  const hosts = [{ ...first!, taints }, ...others];
  expect(planWeb({ ...site, kubernetes, hosts })!.front).toBe(front);
});

test("balancers pass ports 80 and 443 to the workers, with the client's address ahead of the TLS", () => {
  const listeners = planListeners(site).filter(({ traffic }) => traffic !== "api");
  const workers = (port: number) => [
    { name: "node1", address: "10.9.8.21", port },
    { name: "node2", address: "10.9.8.22", port },
  ];
  expect(listeners).toEqual([
    { name: "web", port: 80, traffic: "http", servers: workers(80) },
    { name: "web.tls", port: 443, traffic: "ingress", servers: workers(443) },
  ]);
  expect(renderBalancer(listeners.slice(1)).split("\n").slice(-5)).toEqual([
    "backend web.tls",
    "    balance leastconn",
    "    default-server check inter 2s fall 2 rise 2 send-proxy-v2",
    "    # servers of web.tls",
    "",
  ]);
});

// Broken by: trusting everybody, who could then claim any address.
test("Traefik trusts only the balancers about a client's address", () => {
  const trusted = (of: Site) =>
    renderTraefik(planWeb(of)!, "traefik").spec.template.spec.containers[0]!.args.filter((arg) =>
      arg.includes("proxyprotocol"),
    );
  expect(trusted(site)).toEqual([
    "--entrypoints.https.proxyprotocol.trustedips=10.9.8.11,10.9.8.12",
  ]);
  expect(trusted(withoutBalancers)).toEqual([]);
});

test("an upload may take hours", () =>
  expect(renderTraefik(planWeb(site)!, "traefik").spec.template.spec.containers[0]!.args).toContain(
    "--entrypoints.https.transport.respondingtimeouts.readtimeout=12h",
  ));

test("the Ingress of a web app", () =>
  expect(renderIngress(page, "wiki-page")).toEqual({
    metadata: {
      name: "wiki-page",
      namespace: "notes",
      annotations: { "croft.internal/from": "internet" },
    },
    spec: {
      ingressClassName: "croft-web",
      rules: [
        {
          host: "read.home.internal",
          http: {
            paths: [
              {
                path: "/",
                pathType: "Prefix",
                backend: { service: { name: "wiki-http", port: { number: 8081 } } },
              },
            ],
          },
        },
      ],
      tls: [{ hosts: ["read.home.internal"], secretName: "wiki-page" }],
    },
  }));

test.each([
  [{ "Service/v1": ["wiki-http"] }, undefined],
  [{ "Service/v1": ["notes/wiki-db", "notes/wiki-http"] }, undefined],
  [
    { "Service/v1": ["notes/wiki", "notes/wiki-db"] },
    "wiki-http is not a Service of the release's chart, which has only wiki and wiki-db",
  ],
  [
    { "Deployment.apps/apps/v1": ["wiki-http"] },
    "wiki-http is not a Service of the release's chart, which has none",
  ],
])("a chart with %j", (objects, reason) =>
  expect(serviceFaults(page, objects)).toEqual(
    reason === undefined ? [] : [{ path: "releases.wiki.page.service", reason }],
  ),
);

test("Traefik's image must be locked on a site with web apps", () => {
  const { lock, ...others } = everyArtifact();
  const without = { ...others, lock: lock.filter(({ name }) => name !== "traefik") };
  expect(webArtifactFaults(site, without).map(({ path }) => path)).toEqual([
    expect.stringMatching(/^artifacts\.traefik\/[\d.]+\/amd64$/),
  ]);
  expect(webArtifactFaults(smallSite(), without)).toEqual([]);
});

test("children, outputs, and secrets", async () => {
  const of = (release: typeof wiki, service: string) => ({
    ...release,
    pages: release.pages.map((page) => ({ ...page, service })),
  });
  const program = () =>
    datacentreOf("small", {
      site: { ...site, releases: [of(wiki, "wiki")] },
      artifacts: everyArtifact(),
    }).outputs;
  const recording = await record(program);
  const { resources } = recording;
  const within = (parent: string) =>
    resources
      .filter((r) => r.parent === parent)
      .map((r) => `${r.type} ${r.name}`)
      .sort();
  expect(within("croft:web:Web web")).toEqual([
    "croft:web:PageAuthority web",
    "kubernetes:apps/v1:DaemonSet web",
    "kubernetes:core/v1:ConfigMap web",
    "kubernetes:core/v1:Namespace web",
    "kubernetes:core/v1:Secret web-wiki",
    "kubernetes:core/v1:ServiceAccount web",
    "kubernetes:networking.k8s.io/v1:Ingress web-wiki",
    "kubernetes:networking.k8s.io/v1:IngressClass web",
    "kubernetes:rbac.authorization.k8s.io/v1:ClusterRole web",
    "kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding web",
  ]);
  expect(within("croft:web:PageAuthority web")).toEqual([
    "croft:web:ConstrainedRoot web",
    "tls:index/certRequest:CertRequest web-wiki",
    "tls:index/locallySignedCert:LocallySignedCert web-wiki",
    "tls:index/privateKey:PrivateKey web",
    "tls:index/privateKey:PrivateKey web-wiki",
    "tls:index/selfSignedCert:SelfSignedCert web",
  ]);
  expect(recording.outputs["pages"]).toEqual({ wiki: "https://read.home.internal/" });
  expect(recording.outputs["webAuthority"]).toContain("BEGIN CERTIFICATE");
  expect(recording.lookUp("kubernetes:core/v1:Secret", "web-wiki").secrets).toContain("stringData");
  // Broken by: an Ingress that does not wait for its release. It would never become ready without
  // the Service.
  const before = ancestors(resources).get("kubernetes:networking.k8s.io/v1:Ingress web-wiki");
  expect([...before!]).toEqual(
    expect.arrayContaining([
      "kubernetes:helm.sh/v3:Release releases-wiki",
      "kubernetes:apps/v1:DaemonSet web",
    ]),
  );
});
