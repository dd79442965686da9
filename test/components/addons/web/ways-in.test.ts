/**
 * The owner's domain, a tunnel and further home networks. test/lab/web/ways-in.test.ts has the real
 * Traefik, lego and Tailscale.
 */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { connectorFaults } from "#components/addons/network-policies/connector";
import { forwardingAdvice, planExposure } from "#components/site/exposure";
import { planPolicies } from "#components/addons/network-policies/plan";
import { factsOf } from "#components/releases/charts/facts";
import { ingressEdits } from "#components/releases/charts/ingress";
import { postRender } from "#components/releases/charts/post-render";
import { planWeb, webAppUrls, wildcardNames } from "#components/addons/web/plan";
import { ingressName } from "#components/addons/web/render";
import { renderOutside } from "#components/addons/web/render-outside";
import type { Site } from "#inventory/site";
import { remarksOn, smallSite } from "#test/inventory/support/small-site";

const owned = "domain: example.org, certificates: letsencrypt, dnsProvider: cloudflare";
const app = (page: string, more = "") => `{ image: "a:1", page: { port: 80, ${page} }${more} }`;

describe("the domain itself", () => {
  const atApex = `releases: { blog: ${app('name: "@", path: /blog')} }`;

  test.each([
    ["nothing", `web: { ${owned} }`, []],
    ["the start page", `web: { ${owned}, startPage: true }`, ["example.org"]],
    ["a release", `web: { ${owned} }\n${atApex}`, ["example.org"]],
  ])("is in the certificate only if it is served: by %s", (_, sections, names) =>
    expect(wildcardNames(smallSite(sections))).toEqual(["*.example.org", ...names]),
  );

  test("has a URL, and an Ingress whose name Kubernetes accepts", () => {
    const site = smallSite(`web: { ${owned} }\n${atApex}`);
    expect(webAppUrls(site)).toEqual({ blog: "https://example.org/blog" });
    expect(ingressName(planWeb(site)!.pages[0]!)).toMatch(/^[a-z0-9.-]+$/);
  });

  test("belongs to the start page or to releases", () => {
    expect(remarksOn(`web: { ${owned}, startPage: true }\n${atApex}`)).toEqual([
      expect.stringMatching(/^releases.blog.page.name: .*write `startPage: false`/),
    ]);
    expect(remarksOn(`web: { ${owned}, startPage: false }\n${atApex}`)).toEqual([]);
  });
});

test.each([
  ["https://wiki.home.internal/login", "write wiki.example.org"],
  [".home.internal", "write example.org"],
  ["nas.home.internal and then auth.home.internal", "write auth.example.org"],
  ["nfs://nas.home.internal", undefined],
  ["me@home.internal", undefined],
  ["home.internal.example.com", undefined],
])("a setting with the former domain is named: %s", (value, advice) => {
  const releases = `releases: { a: { image: "a:1", environment: { URL: "${value}" } } }`;
  expect(remarksOn(`web: { ${owned} }\n${releases}`)).toEqual(
    advice ? [expect.stringMatching(`releases.a.environment.URL: .*${advice}$`)] : [],
  );
  expect(remarksOn(`web: { domain: home.internal, certificates: own }\n${releases}`)).toEqual([]);
});

test("further networks count as home, but not the whole internet", () => {
  const web = (network: string) => `web: { ${owned}, from: home, homeNetworks: [${network}] }`;
  expect(planWeb(smallSite(web("100.64.0.0/10")))!.outside!.home).toContain("100.64.0.0/10");
  expect(planWeb(smallSite(web("")))!.outside!.home).not.toContain("100.64.0.0/10");
  expect(remarksOn(web("0.0.0.0/0"))).toEqual([expect.stringContaining("is the whole internet")]);
});

describe("a tunnel", () => {
  const sections = ({
    web = "tunnel: cf",
    connector = "",
    wiki = "",
  }) => `web: { ${owned}, pages: { files: "http://192.168.1.5", router: "http://192.168.1.1" }, ${web} }
releases:
  cf: { image: "cloudflare/cloudflared:1"${connector} }
  wiki: ${app("name: wiki", wiki)}`;
  const site = smallSite(`${sections({ web: "tunnel: cf, fromInternet: [files]" })}
  blog: ${app("name: blog, from: internet")}
  shop: { chart: charts/visits, namespace: shop, ingressFrom: internet }
  books: { chart: charts/visits }`);
  const releaseOf = (name: string) => site.releases.find((release) => release.name === name)!;

  test.each([
    [{}, undefined],
    [{ web: "tunnel: cg" }, /^web.tunnel: cg is not a release/],
    [{ web: "tunnel: cf, from: internet" }, /^web.tunnel: .*write `from: home`/],
    [{ connector: ", network: host, host: nuc" }, /^releases.cf.network: would let the tunnel/],
    [{ connector: ", networkPolicy: { toHome: true }" }, /toHome: would let the tunnel/],
    [{ connector: ", networkPolicy: { toWebApps: true }" }, /toWebApps: would let the tunnel/],
    [{ connector: ", networkPolicy: { to: [10.0.0.0/8] }" }, /to: would let the tunnel/],
    [
      { wiki: ", networkPolicy: { from: [cf] }" },
      /^releases.wiki.networkPolicy.from.0.: would let/,
    ],
    [{ web: "" }, /releases.cf.image: is a tunnel's connector.*write `tunnel: cf`/],
    [{ web: "", connector: ", allow: [unconfined-tunnel]" }, undefined],
  ])("with %j", (edits, remark) =>
    expect(remarksOn(sections(edits))[0]).toEqual(remark && expect.stringMatching(remark)),
  );

  test("needs a chart that a network policy can confine", () => {
    const source = { path: "", kubeVersion: "", apiVersions: [] };
    const withChart = (namespace: string, usesHostNetwork = false): Site => ({
      ...site,
      web: { ...site.web!, tunnel: "books" },
      releases: [
        {
          ...releaseOf("books"),
          namespace,
          rendering: { source, facts: { ...factsOf([], [], []), usesHostNetwork } },
        },
      ],
    });
    expect(connectorFaults(withChart("books"))).toEqual([]);
    expect(connectorFaults(withChart("kube-system"))).toEqual([]);
    expect(connectorFaults(withChart("books", true))).toMatchObject([{ path: "web.tunnel" }]);
  });

  test("is a way in, which needs no port of the router", () => {
    const mesh = { ...site.mesh, endpoint: { address: "home.example.org" } };
    expect(Object.keys(planExposure(site))).toEqual([
      "https://blog.example.org/",
      "https://files.example.org/",
    ]);
    expect(forwardingAdvice({ ...site, mesh } as Site).join()).not.toContain("web apps");
  });

  test("confines its connector and the public releases", () => {
    const confined = planPolicies(site).filter(({ egress }) => egress);
    expect(
      Object.fromEntries(confined.map(({ release, egress }) => [release, egress!.toTunnel])),
    ).toStrictEqual({ cf: true, blog: undefined, shop: undefined });
  });

  test("serves only the public web apps outside the cluster, and the public Ingresses of charts", () => {
    const { routers } = parse(renderOutside(planWeb(site)!.outside!).data["pages.yaml"]).http;
    expect([routers.files.entryPoints, routers.router.entryPoints]).toEqual([
      ["https", "tunnel"],
      ["https"],
    ]);
    const asking =
      "{ kind: Ingress, metadata: { annotations: { traefik.ingress.kubernetes.io/router.entrypoints: tunnel } } }";
    const rendered = (name: string) =>
      postRender(asking, { pins: {}, ...ingressEdits(site, releaseOf(name)) });
    expect(rendered("shop")).toContain('entrypoints":"https,tunnel"');
    expect(rendered("books")).toContain('entrypoints":"https"');
  });
});
