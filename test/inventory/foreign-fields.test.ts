import { expect, test } from "vitest";
import { remarksOn } from "./support/small-site";

const around = "web: { domain: home.internal, certificates: own }\nvolumes: { defaultHost: nuc }\n";
const of = (fields: string) =>
  remarksOn(`${around}releases:\n  app: { image: "a:1", host: nuc, ${fields} }`);

test.each([
  ["env: { A: b }", "environment: { TZ: Europe/Oslo }"],
  ["args: [a]", "command: [--verbose]"],
  ["resources: { limits: { memory: 1Gi } }", "memory: 512Mi"],
  ["mem_reservation: 1g", "memoryRequest: 512Mi"],
  ["volumeMounts: []", "volumes: { /data: 10Gi }"],
  ["readinessProbe: {}", "healthcheck: [redis-cli, ping]"],
  ["securityContext: {}", "user: 1000"],
  ["hostNetwork: true", "network: host"],
  ["cap_add: [NET_ADMIN]", "capabilities: { add: [NET_ADMIN] }"],
  ["ingress: { host: a }", "page: { name: wiki, port: 8080 }"],
  ["healthcheck: { test: [CMD, curl, -f] }", "healthcheck: [ curl, -f ]"],
  ["healthcheck: { test: pg_isready -q }", "healthcheck: [ /bin/sh, -c, pg_isready -q ]"],
  [
    "volumes: [./data:/data, /mnt/films:/films:ro]",
    "volumes: { /data: 10Gi, /films: { path: /mnt/films, readOnly: true } }",
  ],
])("%s gets its equivalent, which is valid", (guess, equivalent) => {
  expect(of(guess)).toEqual([expect.stringContaining(`\`${equivalent}\``)]);
  expect(of(equivalent)).toEqual([]);
});

test("`containers` is one fault, and no chart is missing", () =>
  expect(remarksOn("releases: { app: { containers: { db: { image: a:1 } } } }")).toEqual([
    expect.stringContaining("its equivalent is `programs`"),
  ]));

// Broken by: advice that leads to the host's port, or to the two folders in each other's place.
test.each([
  ['ports: ["8080:80"]', /expose: { port: 8080, servicePort: 80 }.*; write 80$/],
  ['ports: ["127.0.0.1:5353:53/udp"]', /an `address`.*; write 53\/udp$/],
  ["ports: [{ containerPort: 81 }]", /; write 81$/],
  [
    "volumes: { /mnt/photos: /photos }",
    /with `\/photos: { path: \/mnt\/photos }` if \/mnt\/photos is the folder of the host/,
  ],
  ["livenessProbe: {}", /the `healthcheck` may fail.*`liveness: 2m`/],
  ["restart: always", /is not needed, since a container is always restarted/],
  ['environment: { A: "${DB_PASSWORD}" }', /^warning: .*\$\{DB_PASSWORD\} is not substituted/],
  ["environment: { ID: 0x1A62 }", /^warning: .*0x1A62 is read as 6754; put it in quotes$/],
  ["environment: { DEBUG: True }", /^warning: .*True is read as true; put it in quotes$/],
  ["healthcheck: [CMD, curl]", /^warning: .*; write \[ curl \]$/],
  ['command: ["serve --port 80"]', /^warning: .*; write \[ serve, --port, "80" \]$/],
])("%s", (guess, advice) => expect(of(guess)).toEqual([expect.stringMatching(advice)]));

test.each([
  'environment: { ID: "0x1A62", A: "${spring.name}" }',
  'entrypoint: [sh, -c], command: ["serve --port 80"]',
  "readOnlyRoot: True",
  "page: { name: app, port: 80 }, healthcheck: { path: /health }",
])("%s is meant", (fields) => expect(of(fields)).toEqual([]));

test.each([
  ["host: wiki.example.org", "port: 80", "name: wiki"],
  ["targetPort: 80", "name: a", "port: 8080"],
  ["basicAuth: true", "name: a, port: 80", "login: {}"],
  ["pathPrefix: /a", "name: a, port: 80", "path: /api"],
])("%s in a `page` gets its equivalent, which is known", (guess, rest, equivalent) => {
  expect(of(`page: { ${rest}, ${guess} }`)).toEqual([expect.stringContaining(`\`${equivalent}\``)]);
  expect(of(`page: { ${rest}, ${equivalent} }`).join()).not.toMatch(/unknown|missing/);
});

test("Compose's `services` lead to `releases`", () => {
  const entries = '{ a: { image: "a:1", restart: always } }';
  expect(remarksOn(`services: ${entries}`)).toEqual([
    expect.stringMatching(/is `releases`; move its entries there.*croft import/),
  ]);
  expect(remarksOn(`releases: ${entries}`)).toEqual([
    expect.stringContaining("always restarted; remove it"),
  ]);
});
