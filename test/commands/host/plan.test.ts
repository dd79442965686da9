/** The decisions of `croft host`. test/lab/recovery/recovery.test.ts runs it on machines. */
import { expect, test } from "vitest";
import { mayGoBack } from "#commands/host/choose";
import { parseHost } from "#commands/host/command";
import { type InventoryData, newEntry, withMachine } from "#commands/host/entries";
import { Journal } from "#commands/host/journal";
import { keysOf, replacementFault } from "#commands/host/plan";
import { confirm } from "#commands/questions";
import { labelOf, planTransfers } from "#commands/host/transfers";
import { inventoryStep, restoredStep, unfinishedReplacement } from "#inventory/replacement";
import { folderWith } from "../../support/contexts";
import { siteOf } from "./site";

const site = siteOf(
  ["nuc", "nas"],
  `releases:
  wiki:
    programs:
      db: { image: "a:1", host: nuc, volumes: { /db: 1Gi, /kept: 1Gi, /films: { path: /srv/films, readOnly: true }, /tz: { path: /etc/localtime, readOnly: true }, /conf: { path: /etc/wiki, readOnly: true } } }
      web: { image: "a:1", host: nas, volumes: { /files: 1Gi, /own: { path: /srv/own }, /both: { path: /srv/both } } }
  other: { image: "a:1", host: nas, volumes: { /both: { path: /srv/both } } }`,
);
const onNuc = planTransfers(site, ["nuc"], {});

test("a host has the volumes and paths of its containers, but not the system's files", () =>
  expect(onNuc.map(labelOf)).toEqual([
    "nuc:/etc/wiki",
    "nuc:/srv/croft-local/wiki/db-db/data",
    "nuc:/srv/films",
    "nuc:/srv/croft-local/wiki/db-kept/data",
  ]));

test.each([
  ["a volume on another host", "web-files", true],
  ["a path on another host", "/srv/own", true],
  ["a path that another release mounts", "/srv/both", false],
  ["a volume that the user keeps", "db-kept", false],
  ["a volume that is no longer declared", "db-old", false],
  ["a path that is no longer declared", "/srv/old", false],
])("%s, %s, may go back with a lost one: %s", (_, name, expected) =>
  expect(mayGoBack(site, "wiki", name, onNuc.slice(-1))).toBe(expected),
);

test("etcd must keep its quorum or begin anew", () => {
  const three = siteOf(["a", "b", "c"]);
  expect([1, 2, 3].map((count) => replacementFault(three, three.hosts.slice(0, count)))).toEqual([
    undefined,
    expect.stringContaining("no quorum with c alone"),
    undefined,
  ]);
});

test("only the host's own keys are replaced", () => {
  const urns = ["mesh-nuc", "backups-nuc", "storage-orchestrator", "mesh-nuc-2", "web-nuc"].map(
    (name) => `x:PrivateKey::${name}`,
  );
  const state = JSON.stringify({ deployment: { resources: urns.map((urn) => ({ urn })) } });
  expect(Object.keys(keysOf(state, ["nuc"]))).toEqual(urns.slice(0, 2));
  const newCeph = { isNew: true, keptOsds: [] };
  expect(Object.keys(keysOf(state, ["nuc"], newCeph))).toEqual(urns.slice(0, 3));
});

const data: InventoryData = {
  classes: {
    master: { architecture: "arm64", roles: ["control-plane"] },
    pc: { architecture: "amd64", user: "me" },
  },
  hosts: {
    nuc: {
      class: "pc",
      mesh: "10.66.0.1",
      ssh: "old",
      port: 2222,
      state: "offline",
      behind: "home",
    },
  },
  peers: { phone: { mesh: "10.66.0.2" } },
  mesh: { network: "10.66.0.0/24" },
};
const reached = { address: "192.168.1.13", hostKey: "key", architecture: "arm64" };
const machine = { ...reached, name: "pi", user: "me", roles: ["worker"], disks: [] };

test("a replaced host keeps all but the way to its machine", () =>
  expect(withMachine(data.hosts["nuc"]!, machine, data)).toStrictEqual({
    ...reached,
    class: "pc",
    mesh: "10.66.0.1",
    port: 22,
    behind: "home",
  }));

test("a new host gets a free mesh address, and no role from a class", () => {
  expect(newEntry(machine, data)).toStrictEqual({
    ...reached,
    class: "pc",
    mesh: "10.66.0.3",
    roles: ["worker"],
    behind: "home",
  });
  expect(newEntry(machine, { ...data, mesh: { network: "fd66::/64" } })["mesh"]).toBe("fd66::1");
});

test.each([
  ["", "write what to do"],
  ["add", "name one machine"],
  ["replace me@192.168.1.13", "name the host and then its new machine"],
  ["replace nuc me@a,worker", "it keeps its roles"],
  ["replace nuc a nuc b", "nuc is named twice"],
  ["add me@a --abort", "write `replace --abort`"],
])("`host %s` is refused", (line, error) =>
  expect(() => parseHost([...line.split(" "), "--stack", "home"])).toThrow(error),
);

test("a question about data has no default", async () => {
  const [say, answers] = [() => undefined, ["", "keep", "y"]];
  expect(await confirm({ say, ask: async () => answers.shift()! }, "", "")).toBe(true);
  await expect(confirm({ say }, "It has shrunk.", "")).rejects.toThrow(
    /It has shrunk.\n.*in a terminal/,
  );
});

test("a step is repeated until it succeeds, and Pulumi is refused until the data are back", async () => {
  const project = folderWith({});
  const journal = new Journal(project, "home");
  journal.write({ line: "nuc me@a", done: [] });
  const fail = () => Promise.reject(new Error("lost"));
  await expect(journal.once(restoredStep, fail)).rejects.toThrow("lost");
  expect(unfinishedReplacement(project, "home")).toMatch(
    /host replace nuc me@a --stack home.*host replace --abort --stack home/,
  );
  await journal.once(inventoryStep, () => undefined);
  expect(unfinishedReplacement(project, "home")).toMatch(/to continue. To begin again/);
  await journal.once(restoredStep, () => undefined);
  await journal.once(restoredStep, fail);
  expect(unfinishedReplacement(project, "home")).toBeUndefined();
});
