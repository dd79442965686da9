/**
 * From the hosts' answers to the screen. Not proved here: that hosts answer like this; see
 * survey.test.ts and the lab.
 */
import { expect, test } from "vitest";
import { parseStatus, showStatus } from "#commands/status/command";
import { renderReport } from "#commands/status/render";
import type { Report } from "#commands/status/report";
import type { Site } from "#inventory/site";
import { certifiedFor } from "../../support/certificate";
import { inventories, siteOf, stackDocument } from "../../support/stacks";
import {
  ago,
  alert,
  failedNotifications,
  type Answers,
  ceph,
  DAY,
  df,
  kubelet,
  lab,
  machine,
  node,
  objects,
  WEB_APP,
  page,
  pod,
  problems,
  report,
  repositories,
  services,
  answer,
  fullSite,
} from "./answers";

const restart = answer({ restart: "new linux-image-amd64" });

test("the screen begins with what needs a person, once for all hosts", () => {
  const screen = renderReport(
    report({ gate: { restart }, node2: { restart, updates: undefined } }),
  );
  expect(screen.replace(/\d+-\d+-\d+ \d+:\d+/g, "YYYY-MM-DD hh:mm"))
    .toBe(`lab, YYYY-MM-DD hh:mm: 1 thing to see to

!! gate, node2: a restart is pending
   Run \`npx croft patch --stack home\`.

host   up since          load  memory          disks             temp   updates  restart  clock
gate   YYYY-MM-DD hh:mm  0.4   25% of 4.0 GiB  /boot 60%, / 40%  52 °C  1        pending  ok
node1  YYYY-MM-DD hh:mm  0.4   25% of 4.0 GiB  /boot 60%, / 40%  52 °C  1        no       ok
node2  YYYY-MM-DD hh:mm  0.4   25% of 4.0 GiB  /boot 60%, / 40%  52 °C  ?        pending  ok
node3  YYYY-MM-DD hh:mm  0.4   25% of 4.0 GiB  /boot 60%, / 40%  52 °C  1        no       ok

services      ok  4 of 4 platform services running
mesh          ok  wireguard, 4 of 4 hosts connected
cluster       ok  3 of 3 nodes and 0 of 0 pods ready, etcd healthy on 3 of 3
storage       ok  Ceph healthy, 3 of 3 disks up, 7% used; /srv/home on 3 of 3 hosts, 90 GiB free
volumes       ok  0 volumes in use, 0 covered by backups
addresses     -   not in the inventory
jobs          -   not in the inventory
pages         ok  1 of 1 web app answering
certificates  ok  the first expires in 80 days (${WEB_APP})
alerts        ok  0 firing, 0 silenced
backups       ok  4 of 4 hosts backed up, at most 8 hours ago
ups           -   not in the inventory`);
});

test.each<[string, string, Answers]>([
  [
    "gate: / is 85% full, with 15 GiB left",
    "gate",
    { disks: answer({ disks: df(85, "1%", "/") }) },
  ],
  [
    "gate: /a b has used 99% of its inodes",
    "gate",
    { disks: answer({ disks: df(1, "99%", "/a b") }) },
  ],
  ["gate: timed out reporting: machine, disks", "gate", { machine: undefined, disks: undefined }],
  ["gate: its system disk is read-only", "gate", { machine: machine({ readOnly: "yes" }) }],
  ["gate: /dev/sda says that it fails", "gate", { smart: answer({ failing: "/dev/sda\n" }) }],
  [
    "gate: 96% of its memory are in use",
    "gate",
    { machine: machine({ memory: "MemTotal: 100\nMemAvailable: 4" }) },
  ],
  ["gate: has 81 °C", "gate", { machine: machine({ temperatures: "81000" }) }],
  [
    "gate: its clock is 3 minutes behind, by this workstation's",
    "gate",
    { machine: machine({ now: ago(180) }) },
  ],
  [
    "gate: security updates are waiting",
    "gate",
    { updates: answer({ updates: "libc6 1 2 security", listed: ago(0) }) },
  ],
  [
    "gate: nobody has looked for updates in 35 days",
    "gate",
    { updates: answer({ updates: "", listed: ago(40 * DAY) }) },
  ],
  [
    "gate: apt cannot list its updates: E: Unmet",
    "gate",
    { updates: answer({}, { code: 100, stderr: "E: Unmet\n" }) },
  ],
  ["mesh: node2 is cut off from gate, node1, node3", "node2", { mesh: answer({ reached: "" }) }],
  ["cluster: its API does not answer on node1", "node1", { cluster: answer({}) }],
  [
    "gate: haproxy.service does not run",
    "gate",
    { services: services({ inactive: "haproxy.service" }) },
  ],
  ["cluster: its API server is not ready on node1", "node1", { api: answer({}) }],
  ["cluster: etcd is not healthy on node2", "node2", { etcd: answer({ health: "" }) }],
  ["node3: is not in the cluster", "all", { cluster: objects() }],
  ["node3: the node is not ready", "all", { cluster: objects(node("node3", []), pod("a", 1)) }],
  [
    "node3: has DiskPressure",
    "all",
    { cluster: objects(node("node3", ["Ready", "DiskPressure"])) },
  ],
  ["node3: is cordoned", "all", { cluster: objects(node("node3", ["Ready"], "true")) }],
  ["pod web/a: is not ready", "all", { cluster: objects(node("node3"), pod("a", 1)) }],
  ["storage: Ceph warns: 1 osds down", "all", { ceph: ceph("OSD_DOWN") }],
  ["storage: Ceph does not answer", "all", { ceph: answer({}, { code: 124 }) }],
  ["storage: an answer cannot be read: Unexpected end of JSON input", "all", { ceph: answer({}) }],
  ["storage: /srv/home does not answer on node2", "node2", { "/srv/home": answer({}) }],
  [
    "storage: /srv/home is not mounted on node1",
    "node1",
    { "/srv/home": answer({ space: df(1, "-", "/") }) },
  ],
  [`${WEB_APP}: error 502 through gate`, "gate", { "web apps": page(80, { code: "502" }) }],
  [`${WEB_APP}: error 501 through gate`, "gate", { "web apps": page(80, { code: "501" }) }],
  [
    `${WEB_APP}: no answer through gate`,
    "gate",
    { "web apps": page(80, { code: "000", exit: 7 }) },
  ],
  [`${WEB_APP}: the certificate expires in 29 days`, "gate", { "web apps": page(29) }],
  [
    `${WEB_APP}: the certificate is missing`,
    "gate",
    { "web apps": page(80, { subject: "CN=TRAEFIK DEFAULT CERT" }) },
  ],
  ["node1: the certificate kubelet has expired", "node1", { certificates: kubelet(-1) }],
  ["gate: backups are not set up", "gate", { backup: answer({}) }],
  [
    "gate: no backup for 3 days",
    "gate",
    { backup: answer({ since: ago(0), newest: ago(3 * DAY) }) },
  ],
  [
    "gate: the last backup has failed: full",
    "gate",
    { backup: answer({ since: ago(0), failed: "full" }) },
  ],
  ["alerts: no answer from Prometheus on gate", "gate", { Prometheus: answer({}) }],
  ["alert TooHot: it burns", "gate", { Alertmanager: alert("TooHot", "active") }],
])("%s", (problem, host, answers) =>
  expect(problems(report({ [host]: answers }))).toEqual([problem]),
);

test.each([
  ["gate: has no backup yet (at least 3.0 MiB)", 1.5 * DAY],
  ["gate: no backup for 3 days", 3 * DAY],
])("with an empty repository, %s", (problem, age) => {
  const all = { repositories: repositories([], { "archives:gate": "" }) };
  const gate = { backup: answer({ since: ago(age), sizes: "1048576\t/etc\n2097152\t/home\n" }) };
  expect(problems(report({ all, gate }))).toEqual([problem]);
});

test("a first backup that is not due yet is only noted", () => {
  const all = { repositories: repositories([], { "archives:gate": "" }) };
  const { attention, notes } = report({ all, gate: { backup: answer({ since: ago(60) }) } });
  expect([attention, notes.map(({ subject }) => subject)]).toEqual([[], ["gate"]]);
});

test("a repository that has replaced another one needs its first backup at once", () => {
  const all = { repositories: repositories([], { "archives:gate": "" }) };
  const gate = { backup: answer({ since: ago(60), replaced: "yes" }) };
  expect(problems(report({ all, gate }))).toEqual([
    expect.stringContaining("gate: has no backup yet"),
  ]);
});

test("failed notifications are a problem while they fail, and a note afterwards", () => {
  const gate = {
    "failing notifications": failedNotifications("webhook"),
    "failed notifications": failedNotifications("webhook", "email"),
  };
  expect(problems(report({ gate }))).toEqual([
    "alerts: notifications by webhook have failed in the last five minutes",
  ]);
  expect(report({ gate }).notes.map(({ problem }) => problem)).toEqual([
    "notifications by mail have failed in the last day",
  ]);
});

test("a site without a receiver of alerts gets a note", () =>
  expect(report({}, lab).notes.at(-1)?.problem).toContain("there is no receiver"));

test("a lock on the shared filesystem is stale only if no host runs its holder", () => {
  const all = { repositories: repositories([], { "holders:node1": "node1@7 99\n" }) };
  expect(problems(report({ all, node1: { repositories: repositories() } }))).toEqual([]);
  expect(problems(report({ all }))).toEqual([
    "node1: no backup can be made, since process 99 of node1 has left a lock in its repository",
  ]);
});

test.each<[string, Answers]>([
  ["a slow answer", { machine: machine({ now: ago(-14) }) }],
  [
    "pods that start or have ended",
    { cluster: objects(node("node3"), pod("a", 0), pod("b", 1, "Succeeded")) },
  ],
  ["a muted warning", { ceph: ceph("OSD_DOWN", true) }],
  ["a failed service of the owner's", { services: services({ failed: "cups.service" }) }],
  ["a login", { "web apps": page(80, { code: "401" }) }],
  ["a silenced alert", { Alertmanager: alert("TooHot", "suppressed") }],
])("nobody is needed for %s", (_, all) => expect(problems(report({ all }))).toEqual([]));

test.each([
  [{}, "401", "0 of 1 web app answering, 1 not checked without access", 0],
  [{}, "302", "0 of 1 web app answering, 1 not checked without access", 0],
  [undefined, "403", "0 of 1 web app answering, 1 not checked without access", 0],
  [{}, "500", "0 of 1 web app answering", 1],
  [{ except: ["/api"] }, "401", "1 of 1 web app answering", 0],
  [{ except: ["/api"] }, "503", "0 of 1 web app answering", 1],
])("a private web app with the login %j and the status %s: %s", (login, code, summary, count) => {
  const pages = fullSite.web!.pages!.map((webApp) => ({ ...webApp, ...(login && { login }) }));
  const facts = {
    [WEB_APP + (login && "except" in login ? "api" : "")]: page(80, { code }).facts[WEB_APP]!,
  };
  const site = { ...fullSite, web: { ...fullSite.web!, pages } };
  const { layers, attention } = report({ all: { "web apps": answer(facts) } }, site);
  expect([layers["pages"]!.summary, attention.length]).toEqual([summary, count]);
});

test("the screen lists what is open to the internet", () => {
  const site = { ...fullSite, mesh: { ...fullSite.mesh, endpoint: { address: "a.example.org" } } };
  expect(renderReport(report({}, site)).split("\n").slice(-2)).toEqual([
    "open to the internet     login  for",
    "a.example.org:51820/udp  yes    WireGuard, forwarded to gate (10.77.0.10)",
  ]);
});

test("a certificate by ACME needs a person only once its renewal is overdue", () => {
  const site: Site = { ...fullSite, web: { ...fullSite.web!, acme: { server: "", email: "" } } };
  expect(
    [29, 22].map((days) => report({ all: { "web apps": page(days) } }, site).attention.length),
  ).toEqual([0, 1]);
});

test.each([
  ["pki/etcd/ca", 449, ["node1: the certificate pki/etcd/ca expires in 449 days"]],
  ["pki/ca", 450, []],
  ["pki/apiserver", 30, []],
])("%s with %i days left: %j", (name, days, expected) => {
  const certificates = `# ${name}\n${certifiedFor("a", -1, days + 0.5).certificate}`;
  expect(problems(report({ node1: { certificates: answer({ certificates }) } }))).toEqual(expected);
});

test("some host must have the virtual IP", () => {
  const site: Site = { ...lab, kubernetes: { ...lab.kubernetes!, address: "10.77.0.9" } };
  const gate = { services: services({ addresses: "2: eth0    inet 10.77.0.9/32 scope global" }) };
  expect(problems(report({}, site))).toEqual(["cluster: no host has the virtual IP 10.77.0.9"]);
  expect(problems(report({ gate }, site))).toEqual([]);
});

test("hazards are among what needs a person", () => {
  const hazards = answer({ fstab: "UUID=1234 /mnt/photos required\n" });
  expect(problems(report({ gate: { hazards } }))).toEqual([expect.stringContaining("/mnt/photos")]);
});

test("a dead host is reported once, and not at all if it is declared offline", () => {
  const all = {
    cluster: objects(node("node3", []), pod("a", 1)),
    Alertmanager: alert("HostAway", "active"),
  };
  expect(problems(report({ all }, fullSite, ["node3"]))).toEqual([
    "node3: cannot be reached: no answer",
  ]);
  const hosts = fullSite.hosts.map((host) =>
    host.name === "node3" ? { ...host, state: "offline" as const } : host,
  );
  expect(renderReport(report({ all }, { ...fullSite, hosts }))).toMatch(
    /nothing needs you\n[^]*\nnode3 +declared offline\n/,
  );
});

test.each(inventories)("%s without an answer: one sentence, and no layer is ok", (name) => {
  const site = siteOf(stackDocument(name));
  const { attention, layers } = report(
    {},
    site,
    site.hosts.map((host) => host.name),
  );
  expect(attention).toHaveLength(1);
  expect(Object.values(layers).map(({ state }) => state)).not.toContain("ok");
});

test("what a host says cannot steer the terminal", () => {
  const gate = { Alertmanager: alert("Odd", "active", "a\x1b[2J\nb") };
  expect(renderReport(report({ gate }))).toContain("!! alert Odd: a [2J b\n");
});

/** Runs the command until these reports are used up. */
async function shown(words: string[], ...looks: (Report | Error)[]) {
  const said: string[] = [];
  const end = await showStatus(parseStatus(["--stack", "home", ...words]), {
    async look() {
      const next = looks.shift()!;
      if (next instanceof Error) throw next;
      return next;
    },
    say: (text) => said.push(text),
    isTerminal: true,
    pause: () => (looks.length > 0 ? Promise.resolve() : Promise.reject(new Error("Ctrl-C"))),
  }).catch(({ message }: Error) => message);
  return { said, end };
}

test("it fails if something needs a person, also with --json", async () => {
  const [good, bad] = [report(), report({ gate: { restart } })];
  expect(await shown([], good)).toEqual({ said: [renderReport(good)], end: true });
  expect(await shown(["--json"], bad)).toEqual({ said: [JSON.stringify(bad)], end: false });
});

test("--watch redraws, and outlives a fault unless it begins with one", async () => {
  const [good, fault] = [report(), new Error("a fault")];
  const said = [renderReport(good), "a fault", renderReport(good)].map(
    (text) => `\x1b[H\x1b[2J${text}`,
  );
  expect(await shown(["--watch"], good, fault, good)).toEqual({ said, end: "Ctrl-C" });
  expect(await shown(["--watch"], fault)).toEqual({ said: [], end: "a fault" });
});

test("it takes no host's name", () =>
  expect(() => parseStatus(["node1", "--stack", "home"])).toThrow(
    "status shows the whole site; leave out node1",
  ));
