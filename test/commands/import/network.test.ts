/**
 * How imported containers are reached, and what the report says of it. Not proved here: that the
 * images behave as assumed.
 */
import { describe, expect, test } from "vitest";
import { alone, imported, plain } from "../../support/compose";
import { stackDocument } from "../../support/stacks";

const service = "shop";
const kubernetes = {
  ...(stackDocument("pi")["kubernetes"] as object),
  serviceAddresses: undefined,
};

describe("an application's own URL", () => {
  const warnings = (variable: string) =>
    alone(`ports: [8090:80], environment: ["${variable}"]`).breaking;

  test.each([
    ["APP_URL=http://localhost:8090", "APP_URL must become https://shop.pi.internal"],
    [
      "GF_SERVER_ROOT_URL=https://a.org/g/",
      "GF_SERVER_ROOT_URL must become https://shop.pi.internal/g/",
    ],
    ["SHOP_HOST=old.example.org", "SHOP_HOST must become shop.pi.internal"],
    ["CALLBACK=http://192.168.1.9:8090/cb", "CALLBACK must become https://shop.pi.internal/cb"],
    ["PUBLIC_URL", "PUBLIC_URL must become https://shop.pi.internal"],
    ["ALLOWED_HOSTS=localhost,a.org", "ALLOWED_HOSTS must include shop.pi.internal"],
    [
      "CSRF_TRUSTED_ORIGINS=http://a.org",
      "CSRF_TRUSTED_ORIGINS must include https://shop.pi.internal",
    ],
    [
      "TRUSTED_PROXIES=",
      "TRUSTED_PROXIES must include 10.244.0.0/16, where the reverse proxy now runs",
    ],
  ])("%s is named with its new value", (variable, line) =>
    expect(warnings(variable)).toEqual([`shop: ${line}`]),
  );

  test.each([
    "APP_URL=https://shop.pi.internal",
    "BASE_URL=/shop",
    "HOST=0.0.0.0",
    "HOST=localhost",
    "OIDC_BASE_URL=https://login.example.org",
    "SMTP_HOST=mail.example.org",
    "ALLOWED_HOSTS=*",
    "TRUSTED_PROXIES=**",
    "TRUSTED_PROXIES",
  ])("%s needs no change", (variable) => expect(warnings(variable)).toEqual([]));

  test("a URL in the site's domain names the web app", () => {
    const { release, breaking } = alone(
      "ports: [127.0.0.1:8100:80], environment: [DOMAIN=https://safe.pi.internal]",
    );
    expect(release["page"]).toEqual({ name: "safe", service, port: 80 });
    expect(breaking).toEqual([]);
  });

  test("such a URL does not take the name of another web app", () => {
    const { release, breaking } = alone(
      "ports: [8100:80], environment: [DOMAIN=https://drupal.pi.internal]",
    );
    expect(release["page"]).toEqual({ name: "drupal-2", service, port: 80 });
    expect(breaking).toEqual(["shop: DOMAIN must become https://drupal-2.pi.internal"]);
  });

  test("any variable with the host name of the old proxy's route is named", () =>
    expect(
      alone("labels: { caddy: buy.example.org }, environment: [BACK=https://buy.example.org/x]")
        .breaking,
    ).toEqual(["shop: BACK must become https://buy.pi.internal/x"]));

  test("a setting that is known to be in a volume is named", () =>
    expect(imported("shop: { image: nextcloud:31, ports: [8100:80] }").breaking).toEqual([
      "shop: in its config.php, `trusted_domains` must include shop.pi.internal",
    ]));
});

describe("the web app", () => {
  test.each([
    [
      "is the service named like the release",
      "a: { image: a:1, ports: [81:80] }",
      "shop",
      "3001:3000",
    ],
    [
      "is never on 127.0.0.1 if another is published",
      "shop: { image: a:1, ports: [127.0.0.1:81:80] }",
      "b",
      "3001:3000",
    ],
    [
      "is not a database's admin tool",
      "a: { image: phpmyadmin:5, ports: [81:80] }",
      "b",
      "3001:3000",
    ],
  ])("%s", (_, first, service, port) =>
    expect(
      imported(`${first}\n  ${service}: { image: a:1, ports: [${port}] }`).release["page"],
    ).toEqual({ name: "shop", service, port: 3000 }),
  );

  test("a further container gets a route if its URL is in the site's domain", () =>
    expect(
      imported(`
  shop: { image: a:1, ports: [81:80] }
  till: { image: a:1, ports: [82:80], environment: [APP_URL=https://pay.pi.internal] }`).release[
        "page"
      ],
    ).toEqual([
      { name: "shop", service, port: 80 },
      { name: "pay", service: "till", port: 80 },
    ]));

  const router = (name: string, rule: string, port: number) =>
    `"traefik.http.routers.${name}.rule=${rule}", traefik.http.routers.${name}.service=${name}, traefik.http.services.${name}.loadbalancer.server.port=${port}`;
  const host = "Host(`buy.example.org`)";
  const api = router("api", `${host} && PathPrefix(\`/api/\`)`, 81);

  test("routers with paths share their host's name, each with its own port", () =>
    expect(
      alone(`labels: [${router("ui", host, 80)}, ${router("tls", host, 80)}, ${api}]`).release[
        "page"
      ],
    ).toEqual([
      { name: "buy", service, port: 80 },
      { name: "buy", path: "/api", service, port: 81 },
    ]));

  test("a prefix that is no longer stripped is reported", () =>
    expect(alone(`labels: [${api}, traefik.http.routers.api.middlewares=strip]`).breaking).toEqual([
      expect.stringContaining("requests now keep the prefix /api"),
    ]));
});

describe("clients' addresses", () => {
  test.each(["53:53/udp", "587:587"])("%s gets an address that keeps them", (port) => {
    const { release, said } = alone(`ports: [${port}]`);
    expect(release).toMatchObject({ address: "192.168.1.250", externalTrafficPolicy: "Local" });
    expect(said).not.toContain("node's address");
  });

  test("a mail server on a site without service addresses is warned", () =>
    expect(alone("ports: [587:587]", {}, { kubernetes }).breaking).toEqual([
      expect.stringMatching(
        /^shop: sees a node's address .* limits for clients apply to all alike/,
      ),
    ]));

  test("an exposed port is said to lose them", () =>
    expect(alone("ports: [1883:1883]").different).toEqual([
      expect.stringMatching(/^shop: sees a node's address .*externalTrafficPolicy: Local/),
    ]));

  test("two pods at one address are said to lose them", () => {
    const { release, different } = imported(`
  a: { image: a:1, ports: [701:701/udp] }
  b: { image: a:1, ports: [702:702/udp] }`);
    expect(release).not.toHaveProperty("externalTrafficPolicy");
    expect(different).toContainEqual(expect.stringMatching(/^a, b: sees a node's address/));
  });

  test("a port on 127.0.0.1 that the address opens is named", () =>
    expect(alone("ports: [701:701/udp, 127.0.0.1:702:702]").different).toContain(
      "shop: port 702 was open only on the machine itself; the address opens it to the home network",
    ));
});

describe("a service without a password", () => {
  const open = (fields: string) =>
    imported(`
  shop: { image: a:1, ports: [81:80], environment: [STORE=tcp://store:7000] }
  store: { ${fields} }`).different.filter((line) => line.includes("every pod"));

  test.each([
    "image: redis:8",
    "image: valkey/valkey:8, environment: [DB_PASSWORD=hush]",
    "image: postgres:17, environment: [POSTGRES_HOST_AUTH_METHOD=trust]",
    "image: unknown:1",
  ])("%s is said to be open", (fields) =>
    expect(open(fields)).toEqual([
      "store: seems to have no password, and every pod of the cluster can now reach it (docs/guides/network-policies.md)",
    ]),
  );

  test.each([
    "image: redis:8, command: --requirepass hush",
    "image: postgres:17, environment: [POSTGRES_PASSWORD=hush]",
    "image: redis:8, ports: [6379:6379]",
  ])("%s is not", (fields) => expect(open(fields)).toEqual([]));
});

describe("names that only Docker has", () => {
  const withAlias = (fields: string, beside = {}) =>
    imported(
      `
  shop: { image: a:1, ${fields} }
  my_db: { image: a:1, networks: { default: { aliases: [db.back.test], ipv4_address: 172.20.0.5 } } }`,
      beside,
    );

  test("aliases with dots or underscores are corrected in variables", () => {
    const { release, breaking } = withAlias(
      "environment: [DB_SERVER=db.back.test, DSN2=host=my_db port=1, DB_NAME=my_db, U=pg://my_db@my_db/my_db]",
    );
    expect(release["programs"]).toHaveProperty("shop.environment", {
      DB_SERVER: "my-db",
      DSN2: "host=my-db port=1",
      DB_NAME: "my_db",
      U: "pg://my_db@my-db/my_db",
    });
    expect(breaking).toEqual([]);
  });

  test("an alias that no variable has may be an image's default", () =>
    expect(withAlias("").breaking).toEqual([
      expect.stringMatching(/^my_db: its alias db.back.test no longer resolves; write my-db/),
    ]));

  test.each([
    [
      "command: --to my_db:5432",
      "in its command, my_db no longer leads to that container; write my-db",
    ],
    ["environment: [A=http://host.docker.internal]", "in A, Docker's name or address for its host"],
    ["environment: [A=172.20.0.5]", "in A, 172.20.0.5 was the address of my-db"],
    ["volumes: [./a.conf:/a.conf:ro]", "in /a.conf, 127.0.0.11 is Docker's DNS server"],
    ["volumes: [./b.conf:/b.conf:ro]", "in /b.conf, 127.0.0.11 is Docker's DNS server"],
  ])("%s is reported", (fields, line) => {
    const beside = {
      "a.conf": "resolver 127.0.0.11;",
      "b.conf": "resolver 127.0.0.11; password hush;",
    };
    const { breaking, said } = withAlias(fields, beside);
    expect(breaking).toContainEqual(expect.stringContaining(`shop: ${line}`));
    expect(said).not.toContain("hush");
  });

  test("an address that only begins like Docker's is not reported", () =>
    expect(alone("environment: [A=127.0.0.110]").breaking).toEqual([]));
});

describe("readiness", () => {
  test("a first-run wizard does not wait for the port that it opens", () =>
    expect(alone("ports: [3001:3000, 80:80]").release).toEqual({
      ...plain,
      page: { name: "shop", service, port: 80 },
      expose: [{ port: 3001, service, servicePort: 3000 }],
      ports: [3000],
      healthcheck: "none",
    }));

  test.each<[string, object]>([
    [
      "test: [CMD, curl, http://shop/] }",
      { hostname: "shop", healthcheck: ["curl", "http://shop/"] },
    ],
    ["test: [CMD, ready, -U, shop] }", { healthcheck: ["ready", "-U", "shop"] }],
    [
      "test: [CMD, ready, -h, shop, -U, shop] }, hostname: till",
      { hostname: "till", healthcheck: ["ready", "-h", "localhost", "-U", "shop"] },
    ],
    [
      "test: nc -z my_shop 80 }, container_name: my_shop",
      { healthcheck: ["/bin/sh", "-c", "nc -z localhost 80"] },
    ],
  ])("healthcheck: { %s does not wait for itself", (fields, config) =>
    expect(alone(`healthcheck: { ${fields}`).release).toEqual({ ...plain, ...config }),
  );
});

describe("a network that Compose projects share", () => {
  const into = (releases: object, fields: string, network = "{ external: true }") =>
    imported(
      `shop: { image: a:1, networks: [back], ${fields} }\nnetworks: { back: ${network} }`,
      {},
      { kubernetes: { ...kubernetes, networkPolicies: true }, releases },
    );
  const from = (release: string, ...clients: string[]) => [
    [["releases", release, "networkPolicy", "from"], clients],
  ];
  const data = { programs: { postgres: plain } };
  const client = "environment: { DB_HOST: postgres }";

  test("the release whose container it names admits it, beside the former clients", () => {
    const { admissions, said } = into(
      { data: { ...data, networkPolicy: { from: ["wiki"] } }, wiki: plain },
      client,
    );
    expect(admissions).toEqual(from("data", "wiki", "shop"));
    expect(said).toContain("write postgres.data for postgres");
  });

  test("it admits a release that was imported before it", () => {
    const wiki = { ...plain, environment: { URL: "http://store:80" } };
    expect(into({ wiki, data }, "container_name: store", "{ name: back }").admissions).toEqual(
      from("shop", "wiki"),
    );
  });

  test("nothing is opened for a network of its own, a name that two releases have, or on a guess", () => {
    const results = [
      into({ data }, client, "{}"),
      into({ data, more: data }, client),
      into({ data }, ""),
    ];
    expect(results.flatMap(({ admissions }) => admissions)).toEqual([]);
    expect(results[1]!.said).toContain("postgres.data or postgres.more");
    expect(results[2]!.said).toContain("no other release is known to use its network back");
  });
});
