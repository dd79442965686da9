import { expect, test } from "vitest";
import type { Reader } from "#provider/kind";
import { fixedAddressFaults } from "#components/mesh/live/fixed-address";

const access = { host: "node1", address: "10.0.0.11", port: 22, user: "root", hostKey: "" };
const at = (address: string) => ({ access, address });
const listening = (sockets: string): Reader => ({
  probe: () => Promise.resolve({ code: 0, stdout: "", stderr: "", facts: { listening: sockets } }),
});
const nobody: Reader = { probe: () => Promise.reject(new Error("asked without need")) };

test("etcd and Ceph's monitors keep a host's mesh address where it is", async () => {
  const reader = listening("10.66.0.11:3300\n10.66.0.11:2380\n");
  const faults = await fixedAddressFaults(reader, at("10.99.0.11/24"), at("10.66.0.11/24"));
  expect(faults.map((fault) => fault.split(",")[0])).toEqual([
    "node1's Ceph monitor has the address 10.66.0.11",
    "node1's etcd member has the address 10.66.0.11",
  ]);
  const six = listening("[fd00::11]:2380\n");
  expect(await fixedAddressFaults(six, at("fd00::12/64"), at("fd00::11/64"))).toHaveLength(1);
  expect(await fixedAddressFaults(six, at("fd00::11/64"), at("fd00::99/64"))).toEqual([]);
});

// Broken by: refusing to repair an address that somebody has changed on the host.
test("an address that drifted may be repaired, and a host without such members may move", async () => {
  const reader = listening("10.66.0.11:2380\n127.0.0.1:3300\n*:3300\n");
  expect(await fixedAddressFaults(reader, at("10.66.0.11/24"), at("10.66.0.99/24"))).toEqual([]);
  expect(await fixedAddressFaults(listening(""), at("10.99.0.1/24"), at("10.66.0.1/24"))).toEqual(
    [],
  );
});

test("a host is only queried if its address changes", async () => {
  expect(await fixedAddressFaults(nobody, at("10.66.0.11/24"), undefined)).toEqual([]);
  expect(await fixedAddressFaults(nobody, at("10.66.0.11/24"), at("10.66.0.11/24"))).toEqual([]);
});
