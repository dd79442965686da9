/**
 * How a read interprets a balancer's files and haproxy's output. That the scripts work is shown on
 * machines.
 */
import { expect, test } from "vitest";
import { balancerFacts, parseServersState, serversIn } from "#components/loadbalancer/live/facts";
import { observeConfiguration } from "#components/loadbalancer/kinds/haproxy-configuration/kind";
import { observeServer, renderTarget } from "#components/loadbalancer/kinds/haproxy-server/kind";
import { golden } from "../../support/golden";

const access = {
  host: "gw",
  address: "192.0.2.1",
  port: 22,
  user: "root",
  hostKey: "ssh-ed25519 A",
};
const text = golden("loadbalancer/base.cfg");
const digest = "a".repeat(64);

/** haproxy.cfg as the host assembles it. */
const config = text
  .replace("@DIGEST@", digest)
  .replace(
    "    # servers of api\n",
    "    # servers of api\n    server n1 10.9.8.1:6443\n    server n2 [fd00::2]:6443\n",
  )
  .replace(
    "    # servers of release-page\n",
    "    # servers of release-page\n    server n1 10.9.8.1:30123\n",
  );
const parts =
  "api\t    server n1 10.9.8.1:6443\napi\t    server n2 [fd00::2]:6443\nrelease-page\t    server n1 10.9.8.1:30123\n";
const header = golden("loadbalancer/servers-state.txt").split("\n")[1]!;
const row = (
  backend: string,
  server: string,
  address: string,
  port: number,
  admin = 0,
  weight = 1,
  checks = 7,
) =>
  `3 ${backend} 1 ${server} ${address} 2 ${admin} ${weight} 1 0 1 0 2 ${checks} 0 0 0 - ${port} - 0 0 - - 0`;
const rows = [
  row("api", "n1", "10.9.8.1", 6443),
  row("api", "n2", "fd00::2", 6443),
  row("release-page", "n1", "10.9.8.1", 30123),
];
const state = (lines = rows) => ["1", header, ...lines, ""].join("\n");

const answer = (changes: Record<string, string | undefined> = {}) => {
  const all = { base: text, config, parts, running: `${digest}\n`, servers: state(), ...changes };
  const facts = Object.fromEntries(
    Object.entries(all).flatMap(([k, v]) => (v === undefined ? [] : [[k, v]])),
  );
  return balancerFacts({ code: 0, stdout: "", stderr: "", facts });
};

test("haproxy's own output: drained, weight 0, in maintenance", () =>
  expect(parseServersState(golden("loadbalancer/servers-state.txt"))).toEqual([
    { backend: "api", server: "node2", address: "10.67.0.13", port: 6443, administration: "drain" },
    {
      backend: "api",
      server: "node3",
      address: "fd00::3",
      port: 6443,
      administration: "weight 0 of 1",
    },
    {
      backend: "api",
      server: "node1",
      address: "10.67.0.12",
      port: 6443,
      administration: "maintenance",
    },
  ]));

test("servers are found under their own backend", () =>
  expect(serversIn(config).map((s) => `${s.backend}/${s.server} ${s.rest}`)).toEqual([
    "release-page/n1 10.9.8.1:30123",
    "api/n1 10.9.8.1:6443",
    "api/n2 [fd00::2]:6443",
  ]));

const configuration = {
  access,
  text,
  servers: ["api/n1", "api/n2", "release-page/n1"],
  serverFiles: {},
  strangers: [],
  loaded: true,
  stopped: [],
};

test("an untouched configuration reads as declared", () =>
  expect(observeConfiguration(configuration, answer())).toEqual(configuration));

test("never written: missing", () =>
  expect(observeConfiguration(configuration, answer({ base: undefined }))).toBe(undefined));

test("a changed line in haproxy.cfg is shown", () => {
  const seen = observeConfiguration(
    configuration,
    answer({ config: config.replace("4000", "4001") }),
  );
  expect(seen).toEqual({ ...configuration, text: text.replace("4000", "4001") });
});

test("an undeclared server is shown as a line of the configuration", () => {
  const foreign = config.replace("    server n1 10.9.8.1:6443\n", "$&    server evil 6.6.6.6:1\n");
  expect(observeConfiguration(configuration, answer({ config: foreign }))?.text).toBe(
    text.replace("    # servers of api\n", "    # servers of api\n    server evil 6.6.6.6:1\n"),
  );
});

// Broken by: leaving out every line of a known server. haproxy does not start with a file that
// names one twice.
test.each(["10.9.8.1:6443", "10.9.8.7:6443"])("a server named twice is shown: %s", (address) => {
  const second = `    server n1 ${address}\n`;
  const twice = config.replace("    server n2 [fd00::2]:6443\n", `$&${second}`);
  expect(observeConfiguration(configuration, answer({ config: twice }))?.text).toBe(
    text.replace("    # servers of api\n", `$&${second}`),
  );
});

const folder = "/etc/haproxy/croft/servers";
const evil = `5.5 ${folder}/api/evil\n`;
const stamps = `1.5 ${folder}/api/n1\n2.5 ${folder}/api/n2\n`;
const noted = { [`${folder}/api/n1`]: "1.5", [`${folder}/api/n2`]: "2.5" };
const evilRow = row("api", "evil", "fd00::6", 1);

// Broken by: hiding every line that has a file, whoever wrote it, or cutting off a server whose
// host is about to leave.
test.each<[string, object, Record<string, string>, object]>([
  ["only declared ones", {}, { stamps }, { serverFiles: noted }],
  [
    "an undeclared file",
    {},
    { stamps: stamps + evil },
    { serverFiles: noted, strangers: [`${folder}/api/evil`] },
  ],
  [
    "one that only the running process has",
    {},
    { servers: state([...rows, evilRow]) },
    { strangers: ["api/evil [fd00::6]:1"] },
  ],
  ["one in somebody else's backend", {}, { servers: state([...rows, row("x", "y", "z", 1)]) }, {}],
  [
    "one that is leaving",
    { servers: ["api/n1", "release-page/n1"], serverFiles: noted },
    { stamps },
    { servers: ["api/n1", "release-page/n1"], serverFiles: noted },
  ],
  [
    "one that has left and was put back by hand",
    { servers: ["api/n1", "release-page/n1"], serverFiles: noted },
    { stamps: stamps.replace("2.5", "3.5") },
    {
      servers: ["api/n1", "release-page/n1"],
      serverFiles: { [`${folder}/api/n1`]: "1.5" },
      strangers: [`${folder}/api/n2`, "api/n2 [fd00::2]:6443"],
    },
  ],
])("servers: %s", (_title, declared, changes, expected) =>
  expect(observeConfiguration({ ...configuration, ...declared }, answer(changes))).toEqual({
    ...configuration,
    ...expected,
  }),
);

test("a changed part is shown even while haproxy.cfg is still right", () =>
  expect(observeConfiguration(configuration, answer({ base: "x" }))?.text).toBe("x"));

test("a process with an older configuration is not loaded; a stopped one is no difference here", () => {
  const old = answer({ running: `${"b".repeat(64)}\n` });
  expect(observeConfiguration(configuration, old)?.loaded).toBe(false);
  const stopped = answer({ running: undefined, servers: undefined });
  // Broken by: taking a haproxy that does not answer for one without servers, and waiting minutes
  // for each of them.
  const silent = answer({ running: undefined, servers: undefined, silent: "yes" });
  expect(observeConfiguration(configuration, stopped)?.loaded).toBe(true);
  expect(observeConfiguration(configuration, silent)?.loaded).toBe(false);
});

/**
 * Fields 1 and 18 of "show stat -1 1 -1" in HAProxy 2.6.12, with one frontend shut down and one
 * disabled.
 */
const frontends = "# pxname,status\nrelease-visits,STOP\napi,PAUSED\nhealth,OPEN\nbusy,FULL\n\n";

test("frontends that accept no connections are shown, but not one that is merely full", () =>
  expect(observeConfiguration(configuration, answer({ frontends }))?.stopped).toEqual([
    "api",
    "release-visits",
  ]));

const server = {
  access,
  backend: "api",
  server: "n1",
  address: "10.9.8.1",
  port: 6443,
  administration: "ready",
};
const n1Line = "    server n1 10.9.8.1:6443\n";
const n1Part = "api\t    server n1 10.9.8.1:6443\n";

test.each<[string, Record<string, string | undefined>, object | undefined]>([
  ["nothing differs", {}, {}],
  [
    "missing in the running process",
    { servers: state(rows.slice(1)) },
    { administration: "absent" },
  ],
  ["missing in haproxy.cfg", { config: config.replace(n1Line, "") }, { administration: "absent" }],
  ["its own file is missing", { parts: parts.replace(n1Part, "") }, { administration: "absent" }],
  [
    "missing everywhere",
    {
      config: config.replace(n1Line, ""),
      parts: parts.replace(n1Part, ""),
      servers: state(rows.slice(1)),
    },
    undefined,
  ],
  [
    "maintenance",
    { servers: state([row("api", "n1", "10.9.8.1", 6443, 1)]) },
    { administration: "maintenance" },
  ],
  [
    "drain",
    { servers: state([row("api", "n1", "10.9.8.1", 6443, 8)]) },
    { administration: "drain" },
  ],
  [
    "no weight",
    { servers: state([row("api", "n1", "10.9.8.1", 6443, 0, 0)]) },
    { administration: "weight 0 of 1" },
  ],
  [
    "its health checks are off",
    { servers: state([row("api", "n1", "10.9.8.1", 6443, 0, 1, 2)]) },
    { administration: "unchecked" },
  ],
  [
    "another address live",
    { servers: state([row("api", "n1", "10.9.8.77", 6443)]) },
    { address: "10.9.8.77" },
  ],
  ["another port live", { servers: state([row("api", "n1", "10.9.8.1", 1)]) }, { port: 1 }],
  [
    "another address in haproxy.cfg",
    { config: config.replace(n1Line, n1Line.replace(".1:", ".5:")) },
    { address: "10.9.8.5" },
  ],
  [
    "an undeclared option",
    { config: config.replace(n1Line, n1Line.replace("6443", "6443 disabled")) },
    { address: "10.9.8.1:6443 disabled", port: 0 },
  ],
  [
    "haproxy is stopped, which is its service's difference",
    { servers: undefined, running: undefined },
    {},
  ],
])("server as read: %s", (_title, changes, expected) => {
  const seen = observeServer(server, answer(changes));
  expect(seen).toEqual(expected === undefined ? undefined : { ...server, ...expected });
});

test("the same name in another backend is another server", () => {
  const web = { ...server, backend: "release-page", port: 30123 };
  expect(observeServer(web, answer())).toEqual(web);
});

test("servers with IPv6 addresses", () => {
  expect(renderTarget("fd00::2", 6443)).toBe("[fd00::2]:6443");
  const six = { ...server, server: "n2", address: "fd00::2" };
  expect(observeServer(six, answer())).toEqual(six);
});
