import { expect, test } from "vitest";
import { parseNode } from "#components/kubernetes/live/node/node-object";
import { isBlocked, withFencesOf, withoutFences } from "#components/storage/fencing/caps";

const declared = { mds: "allow rw fsname=home", mon: "allow r fsname=home" };
const fenced = {
  ...declared,
  mds: "allow rw fsname=home network 10.66.0.0/32, allow rw fsname=home network 10.66.0.2/31",
};

test("a fence is no drift of the client, and hides none", () => {
  expect(withoutFences(fenced)).toEqual(declared);
  expect(withoutFences({ mds: `${fenced.mds}, allow *` })).toEqual({
    mds: "allow rw fsname=home, allow *",
  });
});

test("repairing the client lifts no fence", () =>
  expect(withFencesOf({ ...fenced, mon: "allow *" }, declared)).toEqual(fenced));

test.each([
  [declared, "10.66.0.1", false],
  [fenced, "10.66.0.1", true],
  [fenced, "10.66.0.3", false],
  [{ mds: "allow rw network fd00::2/127" }, "fd00::1", true],
  [{ mds: "allow rw network fd00::2/127" }, "fd00::3", false],
])("%j blocks %s: %s", (caps, address, expected) =>
  expect(isBlocked(caps, address)).toBe(expected),
);

test("the node's own resource does not remove the taint of a fence", () => {
  const taints = [
    { key: "node.kubernetes.io/out-of-service", value: "fenced", effect: "NoExecute" },
  ];
  expect(parseNode(JSON.stringify({ spec: { taints } }))).toMatchObject({
    taints: [],
    fenced: true,
  });
});
