/**
 * May these hosts go down? The hosts' answers are played here; test/lab/operation/power-off-on asks
 * real ones.
 */
import { expect, test } from "vitest";
import { downtimeRisks, peersOf } from "#components/site/health/downtime";
import type { Reader } from "#provider/kind";
import { siteOf, stackDocument } from "#test/support/stacks";
import { documents } from "../../storage/golden-cluster";

const lab = siteOf(stackDocument("lab"));
const nodes = ["node1", "node2", "node3"];

function risks(leaving: readonly string[], dead: readonly string[] = []) {
  const checks = dead.length === 0 ? {} : { MON_DOWN: { summary: { message: "1/3 mons down" } } };
  const status = { ...documents.status, health: { status: "HEALTH_WARN", checks } };
  const members = nodes.map((name) => ({ ID: name, name, clientURLs: [`https://${name}`] }));
  const reader: Reader = {
    async probe({ host }, { text }) {
      if (dead.includes(host)) throw new Error(`${host} cannot be reached`);
      const stdout = text.startsWith("python3")
        ? JSON.stringify({ ...documents, status })
        : nodes.flatMap((name) => (dead.includes(name) ? [] : `https://${name}`)).join("\n");
      return {
        code: 0,
        stdout,
        stderr: "",
        facts: { member: "yes", ready: "yes", list: JSON.stringify({ members }) },
      };
    },
  };
  const hosts = lab.hosts.filter(({ name }) => leaving.includes(name));
  return downtimeRisks(reader, leaving, peersOf(lab, hosts));
}

test("a healthy site can spare one node", async () => expect(await risks(["node2"])).toEqual([]));

test("with one node dead, neither etcd nor Ceph can spare another", async () =>
  expect(await risks(["node2"], ["node3"])).toEqual([
    "etcd would lose its quorum: 2 of 3 members must stay healthy (node3 down); bring those back first",
    "Ceph cannot spare a host now: 1/3 mons down",
  ]));

// Broken by: checking each of the hosts by itself.
test("two nodes of three cannot go down together", async () =>
  expect(await risks(["node2", "node3"])).toEqual([
    "etcd would lose its quorum: 2 of 3 members must stay healthy",
    "Ceph can spare one host at a time, and may block all I/O without node2 and node3",
  ]));

test("a host that is in no quorum does not depend on one", async () =>
  expect(await risks(["gate"], nodes)).toEqual([]));
