/**
 * What a Compose file becomes. Every result has passed the inventory's validation. Not proved here:
 * that the containers run.
 */
import { describe, expect, test } from "vitest";
import { interpolate, parseEnv, unset } from "#commands/import/compose/variables";
import { alone, imported, plain } from "../../support/compose";

const [image, service] = ["a:1", "shop"];
const atAddress = {
  address: "192.168.1.250",
  atAddress: [service],
  externalTrafficPolicy: "Local",
};

// Expected values: docs.docker.com/reference/compose-file/interpolation and
// docs.docker.com/compose/env-file.
test.each([
  ["$A/${A}$$A $5", "a/a$A $5"],
  ["${E:-x}|${E-x}|${N-x}|${N:-${M:-$A}}!", "x||x|a!"],
  ["${A:+x}|${E:+x}|${E+x}|${N+x}", "x||x|"],
  ["${N:?say it}", unset("N")],
])("%s is filled in", (text, filled) =>
  expect(interpolate(text, new Map(Object.entries({ A: "a", E: "" })))).toBe(filled),
);

test("an env file has quotes, comments and variables", () => {
  const text = `# X=1\r\nexport A=a # b\r\nB=a#b\nC='$A #'\nD="$A\\t\\"" # c\nE=\nF="1\nG=2"`;
  expect(Object.fromEntries(parseEnv(text, new Map()))).toEqual({
    A: "a",
    B: "a#b",
    C: "$A #",
    D: 'a\t"',
    E: "",
    F: "1\nG=2",
  });
});

test.each<[string, object]>([
  [
    `command: '-x "" a\\ b', entrypoint: /run.sh`,
    { command: ["-x", "", "a b"], entrypoint: ["/run.sh"] },
  ],
  ["stop_grace_period: 1m30s", { stopTimeout: "90s" }],
  ["stop_grace_period: 500ms", { stopTimeout: "1s" }],
  ["stop_grace_period: 2h", { stopTimeout: "60m" }],
  ['entrypoint: "", command: [sleep, 9]', { entrypoint: ["sleep", "9"] }],
  [
    "environment: { A: 022, B: yes, c.d: $$x, E: $NONE }, ports: ",
    { environment: { A: "022", B: "yes", "c.d": "$x" } },
  ],
  ["<<: [{ mem_limit: 1.5g }, { user: root }]", { memory: "1536Mi", user: 0 }],
  [
    "deploy: { replicas: 2, resources: { limits: { memory: 2G } } }",
    { replicas: 2, memory: "2Gi" },
  ],
  ['group_add: [104, "44"]', { groups: [104, 44] }],
  [
    "cap_add: [sys_time], cap_drop: [ALL], read_only: true",
    { capabilities: { add: ["SYS_TIME"], drop: ["ALL"] }, readOnlyRoot: true },
  ],
  [
    "shm_size: 64mb, tmpfs: /a:size=8m, volumes: [{ type: tmpfs, target: /b, tmpfs: { size: 2000000 } }]",
    { tmpfs: { "/dev/shm": "64Mi", "/a": "8Mi", "/b": "2Mi" } },
  ],
  ["healthcheck: { test: ls || exit 1 }", { healthcheck: ["/bin/sh", "-c", "ls || exit 1"] }],
  ["healthcheck: { test: [CMD, ls], disable: true }", {}],
  [
    "devices: [/dev/snd, /dev/ttyACM0:/dev/ttyACM0]",
    { devices: ["/dev/snd", "/dev/ttyACM0"], host: "pi2" },
  ],
  [
    "volumes: [/srv/home/music/:/music/:ro]",
    { volumes: { "/music": { path: "/srv/home/music", readOnly: true } } },
  ],
  ["ports: [80:80]", { page: { name: "shop", service, port: 80 } }],
  [
    "ports: [{ target: 22, published: 2022 }, 127.0.0.1:5432:5432]",
    { ports: [22, 5432], healthcheck: "none", expose: [{ port: 2022, service, servicePort: 22 }] },
  ],
  ["ports: [700-701:700-701/udp]", { ports: ["700/udp", "701/udp"], ...atAddress }],
  ["ports: [22:22]", { ports: [22], ...atAddress }],
  ["cpus: 1.5", { cpu: 1.5 }],
  ["cpus: 0", {}],
  ["deploy: { resources: { limits: { cpus: '0.001' } } }", { cpu: 0.01 }],
  ["cpus: .33333", { cpu: 0.333 }],
  ["network_mode: host", { network: "host", host: "pi2" }],
  ["network_mode: host, expose: [1883]", { ports: [1883], expose: [{ port: 1883, service }] }],
  [
    'labels: { caddy: buy.example.org, caddy.reverse_proxy: "{{upstreams 81}}" }',
    { page: { name: "buy", service, port: 81 } },
  ],
])("%s is imported", (fields, config) =>
  expect(alone(fields).release).toEqual({ ...plain, ...config }),
);

test.each([
  ["nas:5000/a", "nas:5000/a:latest"],
  ["a:${TAG}", "a:latest"],
])("the image %s gets a tag", (written, image) =>
  expect(imported(`shop: { image: "${written}" }`).release).toEqual({ ...plain, image }),
);

test.each([
  ["ulimits: { nofile: 9 }, novel: 1", "without ulimits, novel: "],
  ["env_file: gone.env", "without the variables of gone.env: the file is missing"],
  ["user: $WHO", "no value for WHO: .env is missing"],
  ["volumes: [./a.conf:/a.conf]", "without the file ./a.conf: "],
  ["ports: [67:67/udp]", "without 67/udp: DHCP"],
])("%s is left out and named", (fields, line) => {
  const { release, said } = alone(fields);
  expect(release).toEqual(plain);
  expect(said).toContain(line);
});

test("services that cannot run are named, and the rest is imported", () => {
  const { release, said } = imported(`
  shop: { image: a:1 }
  tunnel: { build: "https://git.example.org/tunnel.git" }
  fetcher: { image: a:1, network_mode: "service:tunnel" }
  updater: { image: containrrr/watchtower, volumes: [/var/run/docker.sock:/var/run/docker.sock] }
  debug: { image: a:1, profiles: [debug] }`);
  expect(release).toEqual(plain);
  expect(said.match(/left out: .*/g)?.join()).toMatch(
    /`build:`.*network of tunnel.*docker\.sock.*profile is off/,
  );
});

test("anchors, an extended file and the override are merged", () => {
  const { release } = imported(
    `shop: { extends: { file: lib/base.yml, service: base }, command: [b] }`,
    {
      "lib/base.yml":
        "x-a: &a { image: a:1 }\nservices: { base: { <<: *a, command: [a], env_file: v.env } }",
      "lib/v.env": "A=1\nB=1",
      "compose.override.yml": "services: { shop: { environment: [B=2] } }",
    },
  );
  expect(release).toEqual({ ...plain, command: ["b"], environment: { A: "1", B: "2" } });
});

test("containers find each other by their new names, at the ports that they name", () => {
  const { release } = imported(`
  app: { image: a:1, environment: [MQ_HOST=rabbit, "MQ=amqp://my_queue:5672/x", MQ_USER=rabbit] }
  side: { image: a:1, network_mode: "container:rabbit" }
  my_queue: { image: a:1, container_name: rabbit, expose: [15672] }`);
  expect(release["programs"]).toEqual({
    app: {
      ...plain,
      environment: { MQ_HOST: "my-queue", MQ: "amqp://my-queue:5672/x", MQ_USER: "rabbit" },
    },
    side: { ...plain, network: "my-queue" },
    "my-queue": { ...plain, ports: [15672, 5672], healthcheck: "none" },
  });
});

test("each volume has one line that copies it, before the containers start", () => {
  const { release, said } = imported(`
  one: { image: a:1, volumes: [./my one:/config, html:/www:z] }
  two: { image: a:1, volumes: [kept:/config, html:/html:ro] }
volumes: { html: , kept: { external: true } }`);
  const html = { size: "10Gi", name: "shop-one-www" };
  expect(release["programs"]).toEqual({
    one: { ...plain, volumes: { "/config": "10Gi", "/www": html } },
    two: { ...plain, volumes: { "/config": "10Gi", "/html": { ...html, readOnly: true } } },
  });
  expect(said.split("\n").slice(-4)).toEqual([
    "  npx croft import --data 'old:/srv/shop/my one' shop/one:/config --stack home",
    "  npx croft import --data old:/var/lib/docker/volumes/shop_html/_data shop:/www --stack home",
    "  npx croft import --data old:/var/lib/docker/volumes/kept/_data shop/two:/config --stack home",
    "  npx croft up --stack home",
  ]);
});

describe("ingress routes", () => {
  const labels = (name: string, more = "") =>
    `labels: [traefik.http.routers.r.rule=Host(\`${name}.example.org\`), traefik.http.services.s.loadbalancer.server.port=80, ${more}]`;

  test("each service with Traefik labels gets an ingress route", () => {
    const { release } = imported(
      `a: { image: a:1, ${labels("buy")} }\n  b: { image: a:1, ${labels("pay")} }`,
    );
    expect(release).toEqual({
      page: [
        { name: "buy", service: "a", port: 80 },
        { name: "pay", service: "b", port: 80 },
      ],
      programs: { a: plain, b: plain },
    });
  });

  test("what was behind a login is not opened", () =>
    expect(alone(labels("buy", "traefik.http.routers.r.middlewares=sso@file")).release).toEqual({
      ...plain,
      ports: [80],
    }));

  test("a port on the home network does not become an ingress route on the internet", () => {
    const web = { domain: "example.org", certificates: "letsencrypt", from: "internet" };
    const page = { name: "shop", service, port: 8000, from: "home" };
    expect(alone("ports: [8000:8000]", {}, { web }).release).toMatchObject({ page });
    expect(alone(labels("shop"), {}, { web }).release["page"]).toEqual({ ...page, port: 80 });
  });
});

describe("secrets", () => {
  test.each([
    ["DB_PASS=$PW", "$(secret:db-pass)", { "db-pass": "hush#hush $5" }],
    ["LOGIN=me:$PW", "me:$(secret:pw)", { pw: "hush#hush $5" }],
    ["DB=mysql://me:hush@db/x", "mysql://me:$(secret:db-password)@db/x", { "db-password": "hush" }],
    ["OPTS=-Ddb.password=hush", "$(secret:opts)", { opts: "-Ddb.password=hush" }],
    ["API_KEY=$GONE", "$(secret:gone)", { gone: undefined }],
    ["WEBHOOK_URL=https://a.example.org/", "https://a.example.org/", {}],
    [
      "WEBHOOK=https://a.example.org/x",
      "$(secret:webhook)",
      { webhook: "https://a.example.org/x" },
    ],
    ["TOKEN_URL=https://a.example.org/t", "https://a.example.org/t", {}],
    ["PASSWORD_FILE=/a/b", "/a/b", {}],
    ["RANDOM_ROOT_PASSWORD=yes", "yes", {}],
  ])("%s", (line, value, secrets) => {
    const result = alone(`environment: ["${line}"]`, { ".env": "PW='hush#hush $5'" });
    expect(result.release["environment"]).toEqual({ [line.split("=")[0]!]: value });
    expect(result.secrets).toStrictEqual(secrets);
  });

  test("one that is also a user's name hides only itself", () => {
    const { release } = alone(
      "environment: [DB_USER=anna, DB_PASSWORD=anna], command: -U anna --plugin=native_password --x",
    );
    expect(release).toMatchObject({
      environment: { DB_USER: "anna", DB_PASSWORD: "$(secret:db-password)" },
      command: ["-U", "anna", "--plugin=native_password", "--x"],
    });
  });

  test("a container does not start without the secret in its command", () => {
    const { release, said } = alone(
      "command: --requirepass hush, healthcheck: { test: redis-cli -a hush ping }",
    );
    expect(release).toEqual({ ...plain, replicas: 0 });
    expect(said).not.toContain("hush");
  });

  test("files that have one are secrets, and a missing one is asked for", () => {
    const { release, secrets, said } = imported(
      `shop: { image: a:1, secrets: [pin, gone], volumes: [./a.ini:/a.ini, ./b.ini:/b.ini] }
secrets: { pin: { file: ./pin }, gone: { file: ./gone } }`,
      { pin: "12\n", "a.ini": "x = 1\n\ny = 2\n", "b.ini": "password = hush\n" },
    );
    expect(release["files"]).toEqual({
      "/run/secrets/pin": "$(secret:pin)",
      "/run/secrets/gone": "$(secret:gone)",
      "/a.ini": "x = 1\n\ny = 2\n",
      "/b.ini": "$(secret:b-ini)",
    });
    expect(secrets).toEqual({ pin: "12\n", "b-ini": "password = hush\n" });
    expect(said).toContain("npx croft secret set shop.gone --stack home");
  });
});

describe("bad input", () => {
  test("two containers with one published port, and the advice followed", () => {
    const both = (port: string) =>
      imported(`a: { image: a:1, ports: [8080:80] }\n  b: { image: a:1, ports: [${port}] }`);
    expect(() => both("8080:81")).toThrow(
      'compose.yml:3:27 services.b.ports: 8080 is already published by services.a; write another, like "18080:81"',
    );
    expect(both("18080:81").release["expose"]).toEqual([
      { port: 8080, service: "a", servicePort: 80, from: "home" },
      { port: 18080, service: "b", servicePort: 81 },
    ]);
    expect(both("8080:81/udp").release["atAddress"]).toEqual(["b"]);
  });

  test("a port of another release", () => {
    const releases = { mqtt: { image, ports: [1883], expose: { port: 1883 } } };
    expect(() => alone("ports: [1883:1883]", {}, { releases })).toThrow(
      "1883 is already published by releases.mqtt",
    );
  });

  test("a file in the oldest format is told where its services belong", () =>
    expect(() => imported("", { "compose.yml": "web:\n  image: a:1\n" })).toThrow(
      "compose.yml:1:1: is in Compose's oldest format; put its services below a line `services:`",
    ));

  test("a release cannot be named like an entry of web.pages", () => {
    const web = { domain: "a.internal", certificates: "own", pages: { shop: "http://10.0.0.5" } };
    expect(() => alone("", {}, { web })).toThrow(
      "already has shop in `web.pages`; remove it there, or add --release",
    );
  });

  test.each([
    ["a: { image: a:1, cpus: half }", "write it like `cpus: 1.5`"],
    ["", "there are no `services`"],
    [
      "a: { ports: [70000:80] }",
      "compose.yml:2:16 services.a.ports[0]: is not a valid Compose value; write it like `ports: ",
    ],
    ["a: { extends: a }", "is circular"],
    ["a: { ports: [80] }", "services.a: it has no image"],
    ["a_b: { image: a }\n  a-b: { image: a }", "would be called a-b, as a_b is"],
  ])("%j", (services, message) => expect(() => imported(services)).toThrow(message));
});
