/**
 * The policies that an inventory leads to. That they admit and drop connections is shown in
 * test/lab/network/isolation.
 */
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { expandNodePeers } from "#components/kubernetes/node-peers";
import { planPolicies } from "#components/addons/network-policies/plan";
import { renderPolicies } from "#components/addons/network-policies/render-policies";
import { fingerprintOf } from "#components/migrations/digests";
import { siteOf } from "#test/support/stacks";
import { image, inventory, page } from "./inventory";

const plansOf = (...args: Parameters<typeof inventory>) => planPolicies(siteOf(inventory(...args)));

/** As the API gets them. */
const applied = (...args: Parameters<typeof renderPolicies>) =>
  renderPolicies(...args).map(
    (policy) => parse(expandNodePeers(stringify(policy))) as typeof policy,
  );

function rendered(release: string, ...args: Parameters<typeof inventory>) {
  const site = siteOf(inventory(...args));
  const plan = planPolicies(site).find((policy) => policy.release === release)!;
  return applied(plan, site.kubernetes!.podNetwork);
}

const inNamespace = (name: string) => ({
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } },
});
const labelsOf = (release: string) => ({ matchLabels: { "app.kubernetes.io/instance": release } });
const podsOf = (release: string) => ({ ...inNamespace(release), podSelector: labelsOf(release) });
const block = (cidr: string) => ({ ipBlock: { cidr } });
const tcp = (port: number) => ({ port, protocol: "TCP" });

test("a private release accepts itself, the releases that it names and Traefik, and may connect to anything", () => {
  const releases = { db: { image, networkPolicy: { from: ["wiki"] } }, wiki: { image } };
  expect(rendered("db", releases)).toEqual([
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: "croft-db", namespace: "db" },
      spec: {
        podSelector: labelsOf("db"),
        policyTypes: ["Ingress"],
        ingress: [{ from: [podsOf("db"), podsOf("wiki"), inNamespace("croft-web")] }],
      },
    },
  ]);
});

test.each([
  ["a private web app", { page: page("home") }, false],
  ["a public web app", { page: page("internet") }, true],
  [
    "one public route among two",
    { page: [page("home"), { ...page("internet"), path: "/a" }] },
    true,
  ],
  ["a port for the home", { ports: [25], expose: { port: 25 } }, false],
  ["a port for the internet", { ports: [25], expose: { port: 25, from: "internet" } }, true],
  [
    "a public web app and `toHome`",
    { page: page("internet"), networkPolicy: { toHome: true } },
    false,
  ],
])("a release with %s is confined: %j, %s", (_, fields, isConfined) =>
  expect(plansOf({ app: { image, ...fields } })[0]!.egress !== undefined).toBe(isConfined),
);

test("a web app that does not say who may visit it is as public as `web.from` makes it", () => {
  const document = inventory({ app: { image, page: { name: "app", port: 80 } } });
  expect(planPolicies(siteOf(document))[0]!.egress).toBeUndefined();
  document["web"] = { domain: "home.internal", certificates: "own", from: "internet" };
  expect(planPolicies(siteOf(document))[0]).toHaveProperty("egress");
});

test("a public release reaches itself, what admits it, what it names, DNS, and the internet without the site's hosts", () => {
  const networkPolicy = { to: ["broker", "192.168.1.5", "fd00::5"], toWebApps: true };
  const releases = {
    blog: { image, page: page("internet"), networkPolicy },
    db: { image, networkPolicy: { from: ["blog"] } },
    wiki: { image },
    broker: { chart: "charts/visits", namespace: "mqtt" },
  };
  const except = [
    ...["10.0.0.0/8", "10.244.0.0/16", "10.66.0.0/24", "10.96.0.0/12", "100.64.0.0/10"],
    ...["169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16", "203.0.113.7/32"],
  ];
  const entrances = ["10.66.0.1", "10.66.0.11", "192.168.1.11", "203.0.113.7"];
  expect(rendered("blog", releases)[0]!.spec).toEqual({
    podSelector: labelsOf("blog"),
    policyTypes: ["Ingress", "Egress"],
    ingress: [{ from: [podsOf("blog"), inNamespace("croft-web")] }],
    egress: [
      {
        to: [
          ...[podsOf("blog"), inNamespace("mqtt"), podsOf("db")],
          { ipBlock: { cidr: "0.0.0.0/0", except } },
          block("192.168.1.5/32"),
        ],
      },
      {
        to: [
          {
            ...inNamespace("kube-system"),
            podSelector: { matchLabels: { "k8s-app": "kube-dns" } },
          },
        ],
        ports: [{ port: 53, protocol: "UDP" }, tcp(53)],
      },
      { to: [inNamespace("croft-web")] },
      { to: entrances.map((entrance) => block(`${entrance}/32`)), ports: [tcp(80), tcp(443)] },
    ],
  });
});

// Broken by: an IPv4 network among the exceptions of ::/0, which the API refuses.
test("with IPv6 pods, only IPv6 networks are closed", () => {
  const networks = { podNetwork: "fd44::/56", serviceNetwork: "fd96::/112" };
  const document = inventory({ blog: { image, page: page("internet") } }, networks);
  document["mesh"] = { kind: "wireguard", network: "fd66::/64" };
  Object.values(document.hosts).forEach((host, n) => (host["mesh"] = `fd66::${n + 1}`));
  expect(planPolicies(siteOf(document))[0]!.egress!.closed).toEqual([
    "fc00::/7",
    "fd44::/56",
    "fd66::/64",
    "fd96::/112",
    "fe80::/10",
  ]);
});

test("a chart's pods are those of its namespace that belong to no other release", () => {
  const chart = { chart: "charts/visits", namespace: "default" };
  const releases = {
    db: { image, networkPolicy: { from: ["shop"] } },
    shop: chart,
    till: { ...chart },
  };
  const others = { key: "app.kubernetes.io/instance", operator: "NotIn", values: ["till"] };
  expect(rendered("db", releases)[0]!.spec).toHaveProperty("ingress.0.from.1", {
    ...inNamespace("default"),
    podSelector: { matchExpressions: [others, { ...others, key: "croft.internal/chart" }] },
  });
});

// Broken by: one rule for the whole release, which would open port 53 of `db` too.
test("only the exposed ports are open to everybody, each on its own pod", () => {
  const programs = {
    dns: { image, ports: [53, "53/udp"] },
    mail: { image, ports: [25] },
    filter: { image, ports: [2525, 9000], network: "mail" },
    db: { image, ports: [53] },
  };
  const exposure = { expose: { port: 587, service: "filter", servicePort: 2525 } };
  const app = { programs, ...exposure, address: "192.168.1.241", atAddress: ["dns"] };
  const open = (pod: string, ports: object[]) => ({
    podSelector: { matchLabels: { ...labelsOf("app").matchLabels, "app.kubernetes.io/name": pod } },
    policyTypes: ["Ingress"],
    ingress: [{ ports }],
  });
  const [, ...others] = rendered("app", { app }, { serviceAddresses: ["192.168.1.241"] });
  expect(others.map(({ metadata, spec }) => [metadata.name, spec])).toEqual([
    ["croft-app.dns", open("dns", [tcp(53), { port: 53, protocol: "UDP" }])],
    ["croft-app.mail", open("mail", [tcp(2525)])],
  ]);
});

test("a pod in its node's network is not selected, and the nodes may connect in its place", () => {
  const app = { programs: { hub: { image, network: "host" }, db: { image } } };
  const [policy] = rendered("app", { app }, { podNetwork: "10.244.4.0/22" });
  const others = { key: "app.kubernetes.io/name", operator: "NotIn", values: ["hub"] };
  const nodes = [
    { ipBlock: { cidr: "0.0.0.0/0", except: ["10.244.4.0/22"] } },
    ...[4, 5, 6, 7].map((part) => block(`10.244.${part}.0/31`)),
  ];
  expect(policy!.spec).toEqual({
    podSelector: { ...labelsOf("app"), matchExpressions: [others] },
    policyTypes: ["Ingress"],
    ingress: [{ from: [podsOf("app"), inNamespace("croft-web"), ...nodes] }],
  });
});

test("a release that runs wholly in its node's network gets no policy", () =>
  expect(plansOf({ hub: { image, network: "host" } })).toEqual([]));

test("an exception does not change what the release's Services follow", () => {
  const [plain, open] = [{}, { networkPolicy: { toHome: true } }].map((fields) =>
    fingerprintOf(siteOf(inventory({ app: { image, ...fields } })).releases[0]!, undefined),
  );
  expect(open).toBe(plain);
});

test("the nodes, whose API servers pass on the scrapes, reach only the port of `metrics`", () => {
  const site = siteOf(inventory({ app: { image } }));
  const [release] = site.releases;
  const programs = [{ ...release!.programs![0]!, metrics: { port: 9100, path: "/metrics" } }];
  const [plan] = planPolicies({ ...site, releases: [{ ...release!, programs }] });
  expect(applied(plan!, "10.244.0.0/16")[0]!.spec).toMatchObject({
    ingress: [
      { from: [podsOf("app"), inNamespace("croft-web")] },
      { from: expect.arrayContaining([block("10.244.1.0/31")]), ports: [tcp(9100)] },
    ],
  });
});
