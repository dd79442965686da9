/**
 * What the import does about an application's new address. That a kept port answers is proved by
 * applications/compose-migration.
 */
import { describe, expect, test } from "vitest";
import { alone, imported, plain } from "../../support/compose";
import { stackDocument } from "../../support/stacks";

const kept = { port: 8100, service: "shop", servicePort: 80, from: "home" };
const route = "traefik.http.routers.r.rule=Host(`buy.example.org`)";
const login = `${route}, traefik.http.routers.r.middlewares=sso@file`;
const hosts = stackDocument("pi")["hosts"] as Record<string, object>;

describe("the published port of a web app", () => {
  test.each([
    "ports: [8100:80]",
    'ports: ["0.0.0.0:8100:80", "[::]:8100:80", "127.0.0.1:8100:80"]',
    `ports: [8100:80], labels: [${route}]`,
  ])("is kept for the home network beside the route: %s", (fields) => {
    const { release, said } = alone(fields);
    expect(release).toEqual({
      ...plain,
      page: expect.objectContaining({ port: 80 }),
      expose: [kept],
    });
    expect(said).toContain("port 8100 is kept for the home network, at http://192.168.1.21:8100.");
  });

  test("stays at home on a site whose web apps are public", () => {
    const web = { domain: "example.org", certificates: "letsencrypt", from: "internet" };
    expect(alone("ports: [8100:80]", {}, { web }).release["expose"]).toEqual([kept]);
  });

  const other = { image: "a:1", ports: [8100], expose: { port: 8100 } };
  const rented = Object.entries(hosts).map(([name, host]) => [
    name,
    { ...host, facing: "internet" },
  ]);
  test.each<[string, string, object?]>([
    ["ports: [127.0.0.1:8100:80]", "it was open only on the machine itself"],
    ['ports: ["[::1]:8100:80"]', "it was open only on the machine itself"],
    ["ports: [172.17.0.1:8100:80]", "it was open only on the machine itself"],
    [`ports: [8100:80], labels: [${login}]`, "it would bypass the login"],
    [`ports: [19999:19999], labels: [${login}]`, "it would bypass the login"],
    ["ports: [8100:80], environment: [AUTH_PROXY_HEADER=X-User]", "it would bypass the login"],
    ["ports: [80:80]", "the site itself uses it"],
    ["ports: [6443:80]", "the site itself uses it"],
    ["ports: [8100:80]", "releases.other has it", { releases: { other } }],
    [
      "ports: [8100:80]",
      "pi3 has a public address",
      { hosts: { ...hosts, pi3: { ...hosts["pi3"], address: "93.184.216.34", facing: "home" } } },
    ],
    [
      "ports: [8100:80]",
      "the site has no load balancer or node at home",
      {
        hosts: Object.fromEntries(rented),
        dns: undefined,
        kubernetes: { version: "v1.36.8", containerd: "2.2.0", parallelReleases: 2 },
      },
    ],
  ])("%s is not kept: %s", (fields, why, sections = {}) => {
    const { release, said } = alone(fields, {}, sections);
    expect(release).not.toHaveProperty("expose");
    expect(said).toContain(`is not kept: ${why}`);
  });

  test("a login does not close the application's other ports", () =>
    expect(alone(`ports: [8100:80, 2022:22], labels: [${login}]`).release["expose"]).toEqual([
      { port: 2022, service: "shop", servicePort: 22 },
    ]));

  test("an address that opens what was behind a login is named", () =>
    expect(alone(`ports: [53:53/udp], labels: [${login}]`).breaking).toContainEqual(
      expect.stringContaining("the `address` opens port 80 to the home network without the login"),
    ));
});

test.each([
  "ports: [8100:80]",
  "ports: [80:80]",
  "ports: [1883:1883]",
  "ports: [53:53/udp]",
  "network_mode: host",
  `labels: [${route}]`,
])("with %s, the report says that the address changes", (fields) =>
  expect(alone(fields).said).toMatch(
    /address changes.*in a volume or in the database, and must be changed there/,
  ),
);

const warnings = (variables: string) =>
  alone(`ports: [8100:80], environment: { ${variables} }`).breaking;

test.each<[string, string[]]>([
  ["APPLICATION_HOSTS: 192.168.1.5", ["APPLICATION_HOSTS must include shop.pi.internal"]],
  ['ODD_NAMES: "localhost,192.168.1.5"', ["ODD_NAMES must include shop.pi.internal"]],
  [
    "CMD_DOMAIN: old.lan, CMD_URL_ADDPORT: true, CMD_PROTOCOL_USESSL: false",
    [
      "CMD_DOMAIN must become shop.pi.internal",
      "CMD_URL_ADDPORT must become false",
      "CMD_PROTOCOL_USESSL must become true",
    ],
  ],
  ["CMD_DOMAIN: shop.pi.internal", ["CMD_PROTOCOL_USESSL must become true"]],
  [
    "URL_SCHEME: http, URL_PORT: 8100",
    ["URL_SCHEME must become https", "URL_PORT must become 443"],
  ],
  [
    'NO_PROXY_HOSTS: "localhost,a", SEARCH_HOSTS: localhost, USE_SSL: false, S3_URL_SCHEME: http',
    [],
  ],
])("the parts of the own address are named in %s", (variables, lines) =>
  expect(warnings(variables)).toEqual(lines.map((line) => `shop: ${line}`)),
);

describe("a login by header", () => {
  test.each([
    'AUTH_PROXY_HEADER: "", AUTH_PROXY_TRUSTED_IPS: ""',
    "GF_AUTH_PROXY_ENABLED: false, GF_AUTH_PROXY_HEADER_NAME: X-User",
    "AUTHENTICATION_GUARD: web, AUTHENTICATION_GUARD_HEADER: REMOTE_USER",
    "BACKUP_REMOTE_USER: anna",
  ])("that is off gets no advice: %s", (variables) => expect(warnings(variables)).toEqual([]));

  test.each([
    "AUTH_PROXY_HEADER: X-User, AUTH_PROXY_TRUSTED_IPS: 172.18.0.2",
    "ENABLE_REVERSE_PROXY_AUTHENTICATION: true, REVERSE_PROXY_TRUSTED_PROXIES: 172.18.0.2",
    "PAPERLESS_ENABLE_HTTP_REMOTE_USER: true",
    "AUTHENTICATION_GUARD: remote_user_guard",
  ])("that is on is not opened to all pods: %s", (variables) =>
    expect(warnings(variables)).toEqual([
      expect.stringMatching(
        `^shop: ${variables.split(":")[0]} lets a request header log in.*networkPolicies`,
      ),
    ]),
  );
});

describe("a name that nginx resolves itself", () => {
  const advice = (fields: string, name: string, conf = "") =>
    imported(`gate: { image: a:1, ${fields} }\n  ${name}: { image: a:1 }`, {
      "a.conf": conf,
    }).breaking.map((line) => line.split(", because")[0]);

  test.each([
    ["rails", "ZAMMAD_RAILSSERVER_HOST=rails"],
    ["zammad-railsserver", ""],
  ])("is needed in full by Zammad: %s", (name, variable) =>
    expect(advice(`command: zammad-nginx, environment: [${variable}]`, name)).toEqual([
      `gate: ZAMMAD_RAILSSERVER_HOST must become ${name}.shop.svc.cluster.local`,
    ]),
  );

  test.each<[string, string[]]>([
    ["set $to rails;", ["gate: in /a.conf, rails must become rails.shop.svc.cluster.local"]],
    ["set $to rails.shop.svc.cluster.local;", []],
    ["proxy_pass http://rails:3000;", []],
  ])("is found in a file: %s", (line, lines) =>
    expect(advice("volumes: [./a.conf:/a.conf:ro]", "rails", `resolver $DNS;\n${line}`)).toEqual(
      lines,
    ),
  );
});
