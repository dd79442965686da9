/**
 * Where the monitors are, and which of them may lead. test/lab/storage/two-storage-hosts shows what
 * that is good for.
 */
import { expect, test } from "vitest";
import { electionCommands } from "#components/storage/kinds/ceph-service/reconfiguration";
import { planStorage } from "#components/storage/plan";
import type { Storage } from "#components/storage/schema";
import type { Host } from "#inventory/site";
import { host as anyHost, smallSite } from "../../support/site";

const host: typeof anyHost = (...facts) => ({ ...anyHost(...facts), port: 22 });
const [a8, i7] = [host("a8", 11, ["storage"]), host("i7", 12, ["storage"])];
const rented = (host: Host): Host => ({ ...host, facing: "internet" });
const edge = rented(host("edge", 20, ["control-plane"]));
const door = host("door", 21, ["load-balancer"]);
const nuc = host("nuc", 22, ["control-plane"]);

function planOf(hosts: Host[], more: Partial<Storage> = {}) {
  const filesystem = { name: "home", mountPoint: "/srv/home", directories: {}, peers: [] };
  const storage = { version: "20.2.4", replicas: 2, filesystem, erase: [], ...more };
  return planStorage(smallSite({ hosts, storage }))!;
}

test.each<[string, Host[], Partial<Storage>, string, string?]>([
  ["a control plane before others", [a8, door, edge, i7], {}, "a8 edge i7", "edge"],
  ["a near one before a far one", [a8, edge, i7, nuc], {}, "a8 i7 nuc", "nuc"],
  [
    "the same while it is off",
    [a8, edge, i7, { ...nuc, state: "offline" }],
    {},
    "a8 i7 nuc",
    "nuc",
  ],
  ["the named one", [a8, door, edge, i7], { tiebreaker: "door" }, "a8 door i7", "door"],
  ["a rented storage host", [rented(a8), i7, nuc], {}, "a8 i7 nuc", "a8"],
  ["three places", [{ ...a8, behind: "barn" }, edge, i7], {}, "a8 edge i7", "edge"],
  ["three storage hosts", [a8, { ...edge, roles: ["storage"] }, i7, nuc], {}, "a8 edge i7", "edge"],
  ["no third host", [a8, i7], {}, "a8"],
  ["none that Ceph can reach", [a8, { ...edge, port: 2222 }, i7], {}, "a8"],
  ["none wanted", [a8, edge, i7], { tiebreaker: false }, "a8"],
  ["a single copy", [a8, edge, i7], { replicas: 1 }, "a8"],
])("monitors: %s", (...[, hosts, more, monitors, never]) => {
  const [service] = planOf(hosts, more).services;
  expect([service?.hosts.join(" "), service?.disallowedLeaders?.join(" ")]).toEqual([
    monitors,
    never,
  ]);
});

test("a tiebreaker has neither other daemons nor the admin key", () => {
  const { services, administrators, hosts } = planOf([a8, edge, i7]);
  expect([
    ...services.slice(1).flatMap((service) => service.hosts),
    ...administrators,
  ]).not.toContain("edge");
  expect(hosts.at(-1)).toBe(edge);
});

test("the strategy changes only where it must, and a leader is allowed before another is disallowed", () => {
  const commandsFor = (classic: boolean, disallowed: string[], wanted: string[]) =>
    electionCommands({ classic, disallowed }, wanted).map(({ command }) =>
      Object.values(command).join(" "),
    );
  expect(commandsFor(true, [], [])).toEqual([]);
  expect(commandsFor(false, ["edge"], ["edge"])).toEqual([]);
  expect(commandsFor(true, ["a8"], ["edge"])).toEqual([
    "mon set election_strategy disallow",
    "mon rm disallowed_leader a8",
    "mon add disallowed_leader edge",
  ]);
});
