/**
 * What the mirror holds for a node with another processor. That it runs is shown by
 * test/kernel/arm64.test.ts.
 */
import { expect, test } from "vitest";
import { rowKey } from "../../artifacts/lock";
import { versionsOf } from "../../artifacts/stated";
import { clusterArtifactFaults } from "../../components/kubernetes/artifacts";
import { nodeRows, withKnown } from "../../lab/mirror/fill";
import { taggedFor } from "../../lab/mirror/image-fill";
import { goBinaryKey } from "../../lab/toolchain/go-build";
import { goBinary } from "../../lab/toolchain/go-binaries";
import { everyArtifact } from "../support/artifacts";
import { host, smallSite } from "../support/site";

test.each([
  ["worker", "worker", []],
  ["control-plane", "control-plane", []],
  [
    "worker",
    "control-plane",
    ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"],
  ],
] as const)("with the rows of a %s, an arm64 %s lacks %j", (rowsOf, role, missing) => {
  const pi = { ...host("pi", 50, [role]), architecture: "arm64" } as const;
  const site = smallSite({ hosts: [...smallSite().hosts, pi] });
  const added = nodeRows("arm64", rowsOf, versionsOf(site)).map(rowKey);
  const all = everyArtifact(site);
  const lock = all.lock.filter(
    (row) => row.architecture === "amd64" || added.includes(rowKey(row)),
  );
  const faults = clusterArtifactFaults(site, { ...all, lock });
  expect(faults.map(({ path }) => path.split(/[./]/)[1])).toEqual(missing);
});

test("an image for arm64 does not take the tag of the lab's hosts", () => {
  expect(taggedFor("pause:3.10", "amd64")).toBe("pause:3.10");
  expect(taggedFor("pause:3.10", "arm64")).toBe("pause:3.10-arm64");
});

test("flannel is built with C for amd64 only", () => {
  const flannel = goBinary("flanneld");
  const pure = { ...flannel, cgo: false };
  expect(goBinaryKey(flannel, "arm64")).toBe(goBinaryKey(pure, "arm64"));
  expect(goBinaryKey(flannel, "amd64")).not.toBe(goBinaryKey(pure, "amd64"));
});

test("an image that both a chart and the site name has one row in the mirror's lock file", () => {
  const row = {
    name: "busybox",
    version: "1",
    architecture: "amd64",
    source: "built",
    sha256: "a",
  } as const;
  expect(withKnown([row, row], "no such file")).toEqual([row]);
});
