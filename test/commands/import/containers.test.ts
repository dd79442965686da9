/**
 * The folders, start order and kernel settings of imported containers, and the report's form. Not
 * proved here: that they run.
 */
import { describe, expect, test } from "vitest";
import { alone, imported, plain } from "../../support/compose";
import { stackDocument } from "../../support/stacks";

test("a container has no memory limit unless Compose had one", () => {
  const { release, said } = alone("environment: [JAVA_OPTS=-Xmx3g]");
  expect(release["memory"]).toBe("unlimited");
  expect(said).not.toContain("memory");
});

test.each<[string, object]>([
  ["hostname: mx.example.org", { hostname: "mx.example.org" }],
  ["hostname: MX, domainname: example.org", { hostname: "mx.example.org" }],
  ["hostname: mx, network_mode: host", { network: "host", host: "pi2" }],
  ["sysctls: { net.ipv4.ip_forward: 1 }", { sysctls: { "net.ipv4.ip_forward": 1 } }],
  ["sysctls: [net.ipv4.ping_group_range=0 9]", { sysctls: { "net.ipv4.ping_group_range": "0 9" } }],
])("%s is imported", (fields, config) =>
  expect(alone(fields).release).toEqual({ ...plain, ...config }),
);

test.each([
  ["vm.max_map_count", ""],
  ["net.ipv4.ip_forward", "network_mode: host"],
])("the sysctl %s is reported where it would change the node", (name, more) => {
  const { release, breaking } = alone(`sysctls: [${name}=1], ${more}`);
  expect(release).not.toHaveProperty("sysctls");
  expect(breaking).toContainEqual(expect.stringContaining(`without the sysctl ${name}`));
});

test("a worker without ports is kept without docker.sock", () => {
  const { release, breaking } = alone("volumes: [/run/docker.sock:/run/docker.sock]");
  expect(release).toEqual(plain);
  expect(breaking).toEqual([expect.stringContaining("shop: without /run/docker.sock")]);
});

describe("folders", () => {
  const volumes = (mount: string, sections = {}) =>
    alone(`volumes: ["${mount}"]`, {}, sections).release["volumes"];

  test.each<[string, object]>([
    ["/mnt/a:/in:ro", { "/in": { path: "/mnt/a", readOnly: true } }],
    ["./a:/in:ro", { "/in": { path: "/srv/shop/a", readOnly: true } }],
    ["/mnt/pool/series:/in", { "/in": { path: "/mnt/pool/series" } }],
    ["/mnt/a:/downloads", { "/downloads": { path: "/mnt/a" } }],
    ["/opt/shop:/config", { "/config": "10Gi" }],
    ["/opt/shop/media:/usr/src/shop/media", { "/usr/src/shop/media": "10Gi" }],
    ["kept:/in:ro", { "/in": { size: "10Gi", readOnly: true } }],
  ])("%s", (mount, expected) => expect(volumes(mount)).toEqual(expected));

  test("one that two containers use stays a path, and is not copied", () => {
    const { release, said } = imported(`
  a: { image: a:1, volumes: [/mnt/x:/x] }
  b: { image: a:1, volumes: [/mnt/x/in:/in] }`);
    expect(release["programs"]).toEqual({
      a: { ...plain, host: "pi2", volumes: { "/x": { path: "/mnt/x" } } },
      b: { ...plain, host: "pi2", volumes: { "/in": { path: "/mnt/x/in" } } },
    });
    expect(said).not.toContain("--data");
  });

  test("one that another release uses stays a path, on the same host", () => {
    const releases = { tv: { image: "a:1", host: "pi3", volumes: { "/x": { path: "/mnt/x" } } } };
    expect(alone("volumes: [/mnt/x/in:/in]", {}, { releases }).release).toEqual({
      ...plain,
      host: "pi3",
      volumes: { "/in": { path: "/mnt/x/in" } },
    });
  });

  test("the worker that was the old machine gets the container, without a warning", () => {
    const { pi3: old, ...others } = stackDocument("pi").hosts;
    const { release, breaking } = alone(
      "volumes: [/mnt/a:/in:ro]",
      {},
      { hosts: { ...others, old } },
    );
    expect([release["host"], breaking]).toEqual(["old", []]);
  });

  test("one whose full path is unknown is reported", () =>
    expect(alone("volumes: [~/songs:/in:ro]").breaking).toEqual([
      expect.stringContaining("~/songs has become a separate volume"),
    ]));

  const settings = { "etc/a.yml": "a: 1\n", "etc/more/b.ini": "token = hush\n" };

  test.each(["/etc/shop:ro", "/etc/prometheus"])("small texts at %s become files", (mount) => {
    const target = mount.replace(":ro", "");
    expect(alone(`volumes: [./etc:${mount}]`, settings).release).toEqual({
      ...plain,
      secrets: { "b-ini": "given" },
      files: { [`${target}/a.yml`]: "a: 1\n", [`${target}/more/b.ini`]: "$(secret:b-ini)" },
    });
  });

  test("small texts that the container may write stay a volume", () =>
    expect(alone("volumes: [./etc:/config]", settings).release["volumes"]).toEqual({
      "/config": "10Gi",
    }));

  test("large texts do not become files", () =>
    expect(
      alone("volumes: [./etc:/in:ro]", { "etc/a": "a ".repeat(20_000) }).release["volumes"],
    ).toEqual({ "/in": { path: "/srv/shop/etc", readOnly: true } }));

  test("a database gets a local volume on a site with several nodes, and the report says so", () => {
    const file = "shop: { image: postgres:17, volumes: [./a:/var/lib/postgresql/data] }";
    const { release, different } = imported(file);
    expect(release).toMatchObject({
      host: "pi2",
      volumes: { "/var/lib/postgresql/data": { size: "10Gi", local: true } },
    });
    expect(different).toContainEqual(
      expect.stringMatching(/^shop: keeps \/var\/lib\/postgresql\/data on the disk of pi2 /),
    );
    const pi1 = { ...stackDocument("pi").hosts["pi1"], class: "all" };
    const classes = { all: { architecture: "arm64", roles: ["control-plane", "worker"] } };
    const single = { classes, hosts: { pi1 }, nfs: undefined, monitoring: undefined };
    expect(imported(file, {}, single).release["volumes"]).toEqual({
      "/var/lib/postgresql/data": "10Gi",
    });
  });

  test("SQLite is reported only if its volume is on NFS", () => {
    const file = "shop: { image: louislam/uptime-kuma:2, volumes: [./a:/data] }";
    const onNfs = expect.stringMatching(/^shop: its SQLite database is now on NFS.* for \/data$/);
    expect(imported(file).different).toContainEqual(onNfs);
    expect(alone("volumes: [./a:/data]").different).not.toContainEqual(onNfs);
    const pi1 = { ...stackDocument("pi").hosts["pi1"], class: "all" };
    const classes = { all: { architecture: "arm64", roles: ["control-plane", "worker"] } };
    const single = { classes, hosts: { pi1 }, nfs: undefined, monitoring: undefined };
    expect(imported(file, {}, single).different).not.toContainEqual(onNfs);
  });
});

describe("start order", () => {
  const after = (name: string, condition: string) =>
    `depends_on: { ${name}: { condition: service_${condition} } }`;
  const ended = (name: string) => after(name, "completed_successfully");

  test.each([
    ["qmcgaw/gluetun:v3", "", { sidecar: true }],
    ["b:1", after("net", "healthy"), { sidecar: true }],
    ["b:1", "", {}],
  ])("the owner of a network with the image %s, and a client with %j", (image, more, config) =>
    expect(
      imported(`
  client: { image: a:1, network_mode: "service:net", ${more} }
  net: { image: "${image}" }`).release["programs"],
    ).toEqual({ client: { ...plain, network: "net" }, net: { ...plain, image, ...config } }),
  );

  test("a migration runs before the main container, and the others are said not to wait", () => {
    const { release, different } = imported(`
  worker: { image: a:1, ${ended("migrate")} }
  shop: { image: a:1, ${ended("migrate")} }
  migrate: { image: a:1, restart: "no", hostname: m, expose: [80], healthcheck: { test: ls }, volumes: [/mnt/a:/a:ro] }`);
    expect(release["programs"]).toEqual({
      worker: plain,
      shop: { ...plain, host: "pi2" },
      migrate: {
        ...plain,
        runBefore: "shop",
        volumes: { "/a": { path: "/mnt/a", readOnly: true } },
      },
    });
    expect(different).toContain("migrate: only shop waits for it; worker may start before it ends");
  });

  test("a chain of jobs is reported if their names give another order", () => {
    const chain = (first: string) =>
      imported(`
  shop: { image: a:1, ${ended("fill")} }
  fill: { image: a:1, ${ended(first)} }
  ${first}: { image: a:1 }`);
    const job = { ...plain, runBefore: "shop" };
    expect(chain("create").release["programs"]).toEqual({ shop: plain, fill: job, create: job });
    expect(chain("create").breaking).toEqual([]);
    expect(chain("migrate").breaking).toEqual([expect.stringMatching(/^migrate: runs after fill/)]);
  });
});

describe("secrets", () => {
  test("variables that are only passed through are left out", () => {
    const { release, secrets } = alone("environment: [RELAY_PASSWORD, USE_AUTH, SET]", {
      ".env": "SET=1",
    });
    expect(release).toEqual({ ...plain, environment: { SET: "1" } });
    expect(secrets).toEqual({});
  });

  test.each(["fastcgi_pass php:9000;", "uwsgi_pass app:81;", "# We pass requests on to PHP."])(
    "%s is no password",
    (text) =>
      expect(alone("volumes: [./a.conf:/a.conf:ro]", { "a.conf": text }).release["files"]).toEqual({
        "/a.conf": text,
      }),
  );

  test("a random value with an unusual name is pointed out, and not printed", () => {
    const { said } = alone("environment: [LICENCE=9f2c4e7a1b3d5f608a7c9e1b]");
    expect(said).toContain("shop: LICENCE may be secret");
    expect(said).not.toContain("9f2c");
  });
});

describe("the report", () => {
  // Broken by: a warning that does not depend on the file.
  test("an ordinary file gets no warning", () =>
    expect(
      imported(`
  shop: { image: a:1, ports: [8090:80], depends_on: [db], restart: always, environment: [DB_HOST=db] }
  db: { image: b:2, container_name: shop_db, environment: [DB_PASSWORD=hush] }`).said.split("\n"),
    ).toEqual([
      "home.yaml now has the release shop, with shop, db.",
      "  https://shop.pi.internal leads to port 80 of shop.",
      "  Only the home network and the mesh are admitted, until you write `from: internet` in a `page`.",
      expect.stringContaining("  A new domain can invalidate logins"),
      "  The published port 8090 is kept for the home network, at http://192.168.1.21:8090. Do not let your router forward it.",
      "  The application's address changes. The old one may also be stored in a volume or in the database, and must be changed there, and in its clients.",
      "  Stored as secrets of the stack: db-password.",
      "  Not imported: depends_on.",
      "",
      "Next:",
      "  npx croft lock",
      "  npx croft up --stack home",
    ]));

  test("what will break comes first", () =>
    expect(alone("ulimits: { nofile: 9 }, user: anna").said).toMatch(
      /^Likely to break until you change it:\n {2}shop: without user "anna".*\n\nhome.yaml now has/,
    ));

  test("hundreds of variables, and a note for many services, take one line each", () => {
    const variables = Array.from({ length: 400 }, (_, index) => `OPTION_${index}`).join(", ");
    const services = ["a", "b", "c"].map(
      (name) =>
        `${name}: { image: a:1, expose: [80], init: true, environment: [${variables}, PASSWORD] }`,
    );
    expect(imported(services.join("\n  ")).different).toEqual([
      expect.stringMatching(/no value: PASSWORD, OPTION_0, .*OPTION_8 and 391 more$/),
      "a, b, c: without init: a release from images has no such field",
    ]);
  });

  test("an image without a version is named where it is locked", () =>
    expect(imported("shop: { image: a }").said).toContain(
      "npx croft lock   # first write the version that you run for shop\n",
    ));
});
