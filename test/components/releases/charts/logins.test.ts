/**
 * A chart's ways around a login. That Traefik asks for it is shown in test/lab/network/isolation.
 */
import { expect, test } from "vitest";
import { planExposure } from "#components/site/exposure";
import { factsOf } from "#components/releases/charts/facts";
import { planEdits } from "#components/releases/charts/plan";
import { postRender } from "#components/releases/charts/post-render";
import { renderingFaults, renderingWarnings } from "#components/releases/charts/validate";
import type { Released } from "#components/releases/live/manifest";
import { siteWith } from "./rendered-site";

const sources = { catalogue: [], lock: [] };
const service = (name: string, app: string, type?: string) => ({
  ...{ apiVersion: "v1", kind: "Service", metadata: { name } },
  spec: { type, selector: { app }, ports: [{ name: "web", port: 80 }, { port: 9000 }] },
});
const services = [service("wiki", "wiki"), service("headless", "wiki"), service("cache", "cache")];
const to = (name: string, port: object = { number: 80 }) => ({ service: { name, port } });
const ingress = (host: string | undefined, backend = to("wiki"), annotations = {}) => ({
  ...{
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: { name: "own", annotations },
  },
  spec: { ingressClassName: "croft-web", rules: [{ host, http: { paths: [{ backend }] } }] },
});
const page = { name: "docs", service: "wiki", port: 80, login: {} };
const second = "second.example.org";

function examined(object: Released, release: object = { page }) {
  const web = { domain: "example.org", certificates: "letsencrypt", from: "home", users: ["me"] };
  const objects = [...services, object];
  const site = siteWith(objects, release, { web });
  const manifest = objects.map((object) => JSON.stringify(object)).join("\n---\n");
  return {
    middlewares: /middlewares":"(.*?)"/.exec(
      postRender(manifest, planEdits(site, sources, site.releases[0]!)),
    )?.[1],
    faults: renderingFaults(site, sources)
      .map(({ reason }) => reason)
      .join("\n"),
    warnings: renderingWarnings(site, sources).join("\n"),
    exposure: planExposure(site),
  };
}

test.each([
  ["a second host", ingress(second)],
  ["a wildcard", ingress("*.example.org")],
  ["a rule without a host", ingress(undefined)],
  ["a default backend", { ...ingress(""), spec: { defaultBackend: to("wiki") } }],
  ["a named port", ingress(second, to("wiki", { name: "web" }))],
  ["a second Service of the same pods", ingress(second, to("headless"))],
])("%s gets the login", (_, object) => {
  expect(examined(object)).toMatchObject({ middlewares: "home@file,login@file", faults: "" });
  expect(examined(object).warnings).not.toContain("login");
});

test.each([
  ["the host of the `page`", ingress("docs.example.org")],
  ["another port", ingress(second, to("wiki", { number: 9000 }))],
  ["other pods", ingress(second, to("cache"))],
])("a rule for %s gets none", (_, object) =>
  expect(examined(object)).toMatchObject({ middlewares: "home@file", warnings: "" }),
);

test("a public host is listed with its login", () =>
  expect(examined(ingress(second), { page, ingressFrom: "internet" })).toMatchObject({
    middlewares: "login@file",
    exposure: { [`https://${second}/`]: { login: true } },
  }));

test("a hook is refused beside a login, and is public only if it says so", () => {
  const hook = ingress(second, to("wiki"), { "helm.sh/hook": "post-install" });
  expect(examined(hook).faults).toContain("cannot add to a Helm hook");
  expect(examined(hook, {}).exposure).toEqual({});
  const annotations = { "helm.sh/hook": "post-install", "croft.internal/from": "internet" };
  expect(examined(ingress(second, to("wiki"), annotations), {})).toMatchObject({
    faults: "",
    exposure: { [`https://${second}/`]: { login: false } },
  });
});

test("nginx's authentication is refused until the application has a login", () => {
  const object = ingress("docs.example.org", to("wiki"), {
    "nginx.ingress.kubernetes.io/auth-type": "basic",
  });
  expect(examined(object, {}).faults).toContain(
    "add `page: { name: docs, service: wiki, port: 80, login: {} }`",
  );
  expect(examined(object)).toMatchObject({ faults: "", warnings: "" });
});

test.each(["a.example.org\n# marker", "a.example.org\n", "A.example.org", "a..org", "a.*.org"])(
  "the host %j is refused",
  (host) => expect(examined(ingress(host), {}).faults).toMatch(/^.*is not a DNS name.*$/),
);

test("privileged containers and host paths are found", () => {
  const spec = {
    initContainers: [{ name: "tune", securityContext: { privileged: true } }],
    containers: [{ name: "app", securityContext: { privileged: false } }],
    volumes: [{ hostPath: { path: "/" } }, { emptyDir: {} }],
  };
  expect(
    factsOf([{ apiVersion: "v1", kind: "Pod", metadata: { name: "a" }, spec }], [], []).privileges,
  ).toEqual(["Pod a has the privileged container tune", "Pod a mounts the host path /"]);
});

test("node ports are found, also those of a LoadBalancer unless it asks for none", () => {
  const service = (name: string, spec: object) => ({
    ...{ apiVersion: "v1", kind: "Service", metadata: { name } },
    spec: { ports: [{ port: 80 }, { port: 53, protocol: "UDP", nodePort: 30053 }], ...spec },
  });
  const services = [
    service("inner", { ports: [{ port: 80 }] }),
    service("node", { type: "NodePort" }),
    service("balanced", { type: "LoadBalancer", ports: [{ port: 443 }] }),
    service("sparing", { type: "LoadBalancer", allocateLoadBalancerNodePorts: false }),
  ];
  expect(factsOf(services, [], []).nodePorts).toEqual([
    "port 80/TCP of Service node at a node port",
    "port 53/UDP of Service node at the node port 30053",
    "port 443/TCP of Service balanced at a node port",
    "port 53/UDP of Service sparing at the node port 30053",
  ]);
});
