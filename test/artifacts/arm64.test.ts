/**
 * Not proved here: that upstream publishes these. `croft lock` fails for a file that it lacks, and
 * records each image's architectures.
 */
import { expect, test } from "vitest";
import { lockFaults } from "../../components/site/prerequisites";
import { everyArtifact } from "../support/artifacts";
import { siteOf, stackDocument } from "../support/stacks";

const site = siteOf(stackDocument("pi"));
const artifacts = everyArtifact(site);
const ofArm = artifacts.lock.filter(({ architecture }) => architecture === "arm64");

test("every artifact of pi has an arm64 row, and none is a download for amd64", () => {
  expect(lockFaults(site, { ...artifacts, lock: ofArm })).toEqual([]);
  expect(ofArm.filter(({ source }) => /amd64|x86/.test(source))).toEqual([]);
});

test.each(["kube-apiserver", "etcd", "traefik", "kube-network-policies", "metallb-speaker"])(
  "the row of %s for amd64 does not do",
  (name) => {
    const lock = artifacts.lock.filter((row) => row.name !== name || row.architecture === "amd64");
    expect(JSON.stringify(lockFaults(site, { ...artifacts, lock }))).toContain(name);
  },
);
