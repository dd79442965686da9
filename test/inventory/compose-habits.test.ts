import { expect, test } from "vitest";
import { remarksOn } from "./support/small-site";

const around = "web: { domain: home.internal, certificates: own }\nvolumes: { defaultHost: nuc }\n";
const of = (fields: string) =>
  remarksOn(`${around}releases:\n  app: { image: "a:1", host: nuc, ${fields} }`);

test.each([
  "env_file: .env",
  "mem_limit: 1g",
  "mem_reservation: 1g",
  "cpus: 2",
  "group_add: [video]",
  "network_mode: host",
  "cap_add: [NET_ADMIN]",
  "read_only: true",
  "shm_size: 1g",
  "stop_grace_period: 1m",
])("the advice for Compose's %s is valid", (written) => {
  const [remark = "", ...others] = of(written);
  const [, line] =
    /is Docker Compose's name for `\w+`; write a line like `(.*)`$/.exec(remark) ?? [];
  expect([line, others]).toEqual([expect.any(String), []]);
  expect(of(line!)).toEqual([]);
});

test("Compose's `services` are `releases` in a site, and `programs` in a release", () => {
  const entries = '{ db: { image: "a:1" } }';
  expect(remarksOn(`services: ${entries}`)).toEqual([expect.stringContaining("for `releases`")]);
  expect(remarksOn(`releases: { app: { services: ${entries} } }`)).toEqual([
    expect.stringContaining("for `programs`"),
  ]);
});

test.each([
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
