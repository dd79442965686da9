/** When a carrier of the mesh may be removed. */
import { expect, test } from "vitest";
import { kind as handover } from "#components/mesh/kinds/mesh-handover/kind";
import { FakeSession } from "../kubernetes/fake-session";

const both = { carriers: ["tinc", "wireguard"], unproven: [] };

test.each<[string, string[], { carriers: string[]; unproven: string[] }, string | undefined]>([
  ["every pair has a handshake", ["wireguard"], both, undefined],
  [
    "no carrier is removed",
    ["wireguard", "tinc"],
    { ...both, unproven: ["wireguard a b"] },
    undefined,
  ],
  ["a carrier is added", ["tinc", "wireguard"], { carriers: ["tinc"], unproven: [] }, undefined],
  [
    "the removed carrier needs no handshake",
    ["wireguard"],
    { ...both, unproven: ["tinc a b"] },
    undefined,
  ],
  [
    "pairs without a handshake",
    ["wireguard"],
    { ...both, unproven: ["tinc x y", "wireguard a b", "wireguard c a"] },
    "tinc cannot be removed: wireguard does not connect a to b, c to a; keep mesh.kind: both until it does",
  ],
  [
    "back to tinc, which does not reach a node",
    ["tinc"],
    { ...both, unproven: ["tinc b a"] },
    "wireguard cannot be removed: tinc does not connect b to a; keep mesh.kind: both until it does",
  ],
  [
    "directly from one carrier to the other",
    ["wireguard"],
    { carriers: ["tinc"], unproven: [] },
    "tinc carries the mesh, but wireguard does not yet; write mesh.kind: both, run `npx croft up`, then repeat this change",
  ],
])("handover: %s", (_title, carriers, live, reason) =>
  expect(
    handover.refuse!(
      new FakeSession({}),
      { carriers, members: {}, unproven: [] },
      { ...live, members: {} },
    ),
  ).toEqual(reason === undefined ? [] : [reason]),
);
