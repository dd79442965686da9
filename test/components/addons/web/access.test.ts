/** Private web apps and logins. test/lab/web/access.test.ts has the real Traefik and HAProxy. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { userPasswordFaults } from "#components/addons/web/validate";
import { planListeners } from "#components/loadbalancer/plan";
import { renderBalancer } from "#components/loadbalancer/render";
import { fingerprintOf } from "#components/migrations/digests";
import { planWeb } from "#components/addons/web/plan";
import { renderExemptIngress, renderIngress } from "#components/addons/web/render";
import { exemptPattern, renderLogin } from "#components/addons/web/render-access";
import { renderOutside } from "#components/addons/web/render-outside";
import { secretsOf } from "#test/support/datacentre";
import { recordingOf, siteOf, stackDocument } from "#test/support/stacks";

/** The towers, whose load balancer faces the internet, with one release. */
const documentWith = (web: object, page: object = {}) => ({
  ...stackDocument("towers"),
  backups: undefined,
  web: { domain: "example.org", certificates: "own", ...web },
  releases: { notes: { image: "a:1", page: { name: "notes", port: 80, ...page } } },
});
const siteWith = (web: object, page: object = {}) => siteOf(documentWith(web, page));
const router = "traefik.ingress.kubernetes.io/router";
const forwardAuth = { url: "http://sso.sso.svc/auth", headers: ["Remote-User"] };

test.each([
  [{ from: "internet" }, {}, undefined],
  [{ from: "home" }, { from: "internet" }, undefined],
  [{}, {}, "home@file"],
  [{ from: "internet" }, { from: "home" }, "home@file"],
  [{ from: "home", users: ["me"] }, { login: {} }, "home@file,login@file"],
  [{ forwardAuth, from: "internet" }, { login: {} }, "anonymous@file,login@file"],
])("with %j, the route %j has the middlewares %s", (web, page, middlewares) => {
  const { pages, authentication } = planWeb(siteWith(web, page))!;
  expect(renderIngress(pages[0]!, undefined, authentication).metadata.annotations).toEqual({
    ...(middlewares && {
      [`${router}.middlewares`]: middlewares,
      // Broken by: a private route on port 80, where every client has the balancer's address.
      [`${router}.entrypoints`]: "https",
      [`${router}.priority`]: "1000000000000044",
    }),
    ...(!middlewares?.includes("home@file") && { "croft.internal/from": "internet" }),
  });
});

test("exempt paths lose only the login, and rank just above their route", () => {
  const site = siteWith({ from: "home", forwardAuth }, { login: { except: ["/api"] } });
  const { pages, authentication } = planWeb(site)!;
  expect(renderExemptIngress(pages[0]!, authentication).metadata.annotations).toEqual({
    [`${router}.middlewares`]: "home@file,anonymous@file",
    [`${router}.entrypoints`]: "https",
    [`${router}.priority`]: "1000000000000045",
    [`${router}.pathmatcher`]: "PathRegexp",
  });
});

// Broken by: default priorities, with which a chart's Ingress ties or wins.
test("restricted routes and those below them outrank foreign Ingresses, and no others do", () => {
  const route = (name: string, path: string, from: string) => ({ name, path, from, port: 80 });
  const page = [
    route("a", "/", "internet"),
    route("a", "/x", "home"),
    route("a", "/x/y", "internet"),
    route("a", "/xy", "internet"),
    route("b", "/x/y", "internet"),
  ];
  const site = siteOf({ ...documentWith({}), releases: { notes: { image: "a:1", page } } });
  const priorities = planWeb(site)!.pages.map(({ priority }) => priority);
  expect(priorities).toEqual([40, 1e15 + 42, 1e15 + 44, 43, 44]);
});

// Broken by: leaving the host to the chart's Ingress until the release is ready.
test("a chart's restricted route has a fallback that does not wait for the release", async () => {
  const visits = { chart: "charts/visits", page: { name: "visits", service: "visits", port: 80 } };
  const recording = await recordingOf({ ...documentWith({ from: "home" }), releases: { visits } });
  const { inputs, dependsOn } = recording.lookUp(
    "kubernetes:networking.k8s.io/v1:Ingress",
    "web.fallback",
  );
  expect(inputs).toMatchObject({
    metadata: { annotations: { [`${router}.priority`]: "1000000000000000" } },
    spec: { rules: [{ host: "visits.example.org", http: { paths: [{ path: "/" }] } }] },
  });
  expect(dependsOn).toEqual(["kubernetes:core/v1:Service web.fallback"]);
});

test("an exempt path opens no other", () => {
  const pattern = new RegExp(exemptPattern(["/api", "/r.php"]).replace("\\x{", "\\u{"), "u");
  const exempt = ["/api", "/api/", "/api/v1.2/.a b/ä.", "/api/a%3Ab;c", "/r.php/dav"];
  const others = ["/", "/apis", "/a/api", "/rxphp", "/api%2Fa", "/api;/a", "/api/a%2Fb", "/api\n"];
  const leaving = ["..", "..;/a", "..%3B/a", "a\\b", "%252E", ".\t./a", "\ufffd"];
  const all = [...exempt, ...others, ...leaving.map((rest) => `/api/${rest}`)];
  expect(all.filter((path) => pattern.test(path))).toEqual(exempt);
});

test("a password is stored as a bcrypt hash, which is the same in every run", () => {
  const text = renderLogin({ users: ["me"] }, "example.org", { me: "pässword" });
  // Confirmed with libxcrypt: perl -e 'print crypt("pässword", $ARGV[0])' HASH
  const users = ["me:$2b$05$fTwS6ykHOJH/zpVlg5Z3IO1win6BjA9nBn2qURmxRfMlTz488oIg6"];
  expect(parse(text).http.middlewares).toEqual({
    login: { basicAuth: { users, realm: "example.org", removeHeader: true } },
  });
});

test("a client cannot send the headers that the service vouches with", () =>
  expect(parse(renderLogin(forwardAuth, "example.org", {})).http.middlewares.anonymous).toEqual({
    headers: { customRequestHeaders: { "Remote-User": "", Remote_User: "" } },
  }));

test("a user without a password is refused", () => {
  const secrets = secretsOf({ "webPassword.me": "x" });
  expect(userPasswordFaults(siteWith({ users: ["me", "guest"] }), secrets)).toEqual([
    {
      path: "web.users",
      reason:
        'guest has no password in the stack\'s configuration; run "npx croft secret set webPassword.guest"',
    },
  ]);
});

test("without web apps outside the cluster, Traefik's file has no empty section", () => {
  const { http } = parse(
    renderOutside(planWeb(siteWith({ from: "home" }))!.outside!).data["pages.yaml"],
  );
  expect(Object.keys(http)).toEqual(["middlewares"]);
});

test("a rented server passes on no private address, unless the client is in the mesh", () => {
  const rules = (web: object) => renderBalancer(planListeners(siteWith(web))).match(/.*set-src.*/g);
  expect(rules({})).toEqual([
    "    tcp-request connection set-src ipv4(192.0.0.8) if { src 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7 10.69.0.0/24 } !{ dst 10.69.0.20 }",
  ]);
  // A chart may have a private Ingress.
  expect(rules({ from: "internet" })).toEqual(rules({}));
});

test("`from` and `login` change no Service of a release", () => {
  const of = (page: object) => fingerprintOf(siteWith({ users: ["me"] }, page).releases[0]!, "");
  expect(of({ from: "home", login: {} })).toBe(of({}));
});

test("all web apps share one ConfigMap and one Secret, and only exempt paths need an Ingress more", async () => {
  const before = await recordingOf(documentWith({}));
  const after = await recordingOf(
    documentWith({ from: "home", users: ["me"] }, { login: { except: ["/a", "/b"] } }),
  );
  const names = ({ resources }: typeof before) =>
    resources.map((resource) => `${resource.type} ${resource.name}`);
  expect(
    names(after)
      .filter((name) => !names(before).includes(name))
      .sort(),
  ).toEqual([
    "kubernetes:core/v1:Secret web.login",
    "kubernetes:networking.k8s.io/v1:Ingress web-notes exempt",
  ]);
  expect(after.lookUp("kubernetes:core/v1:Secret", "web.login").secrets).toContain("stringData");
});
