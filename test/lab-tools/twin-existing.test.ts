import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hostOf, type Inspected, removedOwner } from "../../lab/twin/existing";
import { planTwin, type TwinHost } from "../../lab/twin/plan";

/**
 * Output of `docker container inspect` (Docker Engine API v1.41, ContainerInspect), shortened to
 * what is read.
 */
const inspected: Inspected = {
  Name: "/croft-pi-nas",
  Config: {
    Labels: {
      "croft.stack": "pi",
      "croft.host": "nas",
      "croft.disks": "/dev/disk/by-id/a,/dev/disk/by-id/b",
    },
  },
  NetworkSettings: { Networks: { "croft-pi": { IPAMConfig: { IPv4Address: "10.77.193.107" } } } },
};

const nas: TwinHost = {
  name: "nas",
  container: "croft-pi-nas",
  varVolume: "croft-pi-nas-var",
  address: "10.77.193.107",
  disks: [
    { id: "/dev/disk/by-id/a", file: "/d/nas-disk0.img" },
    { id: "/dev/disk/by-id/b", file: "/d/nas-disk1.img" },
  ],
};

test("a container's labels give its host as it was planned", () => {
  expect(hostOf(inspected, "pi", "/d")).toEqual(nas);
  const facts = { name: "nas", disks: ["/dev/disk/by-id/b", "/dev/disk/by-id/a"] };
  expect(planTwin("pi", [facts], "/d", [nas]).hosts).toEqual([nas]);
});

test("a new host moves no other, and gets no leftover container's address", () => {
  const stray = { ...nas, name: "old", address: "10.77.193.101" };
  const hosts = ["aaa", "nas"].map((name) => ({ name, disks: [] }));
  const plan = planTwin("pi", hosts, "/d", [nas, stray]);
  expect(plan.hosts.map((host) => [host.name, host.address])).toEqual([
    ["aaa", "10.77.193.102"],
    ["nas", "10.77.193.107"],
  ]);
});

test("an address of a leftover container is refused, with its name", () => {
  const stray = { ...nas, name: "old", address: "10.77.0.9" };
  const host = { name: "new", address: "10.77.0.9", disks: [] };
  expect(() => planTwin("lab", [host], "/d", [stray])).toThrow(
    "new and old both have the address 10.77.0.9",
  );
});

test("hosts of another checkout are refused, unless its lab was deleted", () => {
  const other = mkdtempSync(join(tmpdir(), "croft-checkout-"));
  mkdirSync(join(other, ".lab/pi/ssh/hosts"), { recursive: true });
  const found = [{ Config: { Labels: { "croft.checkout": other } } }];
  expect(() => removedOwner(found, "pi", "/here")).toThrow(
    `the hosts of stack pi belong to the checkout ${other}`,
  );
  expect(removedOwner(found, "pi", other)).toBeUndefined();
  rmSync(join(other, ".lab"), { recursive: true });
  expect(removedOwner(found, "pi", "/here")).toBe(other);
  // A new clone in the same place has other keys.
  expect(removedOwner(found, "pi", other)).toBe(other);
  // Hosts from before there was this label.
  expect(removedOwner([inspected], "pi", "/here")).toBeUndefined();
  expect(removedOwner([], "pi", "/here")).toBeUndefined();
});
