/**
 * ceph.conf and admin key of a storage host. That Ceph accepts copied ones is shown on machines.
 */
import { expect, test } from "vitest";
import { type Known, describeAdminFiles } from "#components/storage/kinds/ceph-host/admin-files";
import { kind } from "#components/storage/kinds/ceph-host/kind";
import type { CephHostInputs } from "#components/storage/kinds/ceph-host/resource";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { settled } from "#components/storage/live/settled";
import type { HostAccess } from "#provider/access";
import type { Script } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { access, FakeSession } from "../kubernetes/fake-session";
import { documents, facts } from "./golden-cluster";

const inputs: CephHostInputs = {
  access: access("node1"),
  members: [access("node2"), access("node1")],
  fsid: facts.fsid,
  address: "10.66.0.11",
  labels: ["_admin"],
  osdMemoryTargetBytes: 1,
  ...settled.host,
};
const key = facts.clients["client.admin"]!.key;
/** As Ceph writes it for three monitors. */
const conf = [
  `# minimal ceph.conf for ${facts.fsid}`,
  "[global]",
  `\tfsid = ${facts.fsid}`,
  `\tmon_host = ${["11", "12", "13"].map((n) => `[v2:10.66.0.${n}:3300/0,v1:10.66.0.${n}:6789/0]`).join(" ")}`,
  "",
].join("\n");
const known = { key, text: conf, hostAddresses: ["10.66.0.11", "10.66.0.12", "10.66.0.14"] };
const good = { conf, key, rights: "" };
const described = (more: Record<string, string>, by: Known = known) => {
  const answer = { code: 0, stdout: "", stderr: "", facts: { ...good, ...more } };
  return describeAdminFiles(inputs, answer, by);
};

/** As a person writes it. */
function ours(monitors: string): string {
  return `; by hand\n[global]\nfsid=${facts.fsid}\nmon host = ${monitors} # all of them\n`;
}

// Broken by: comparing only the fsid in it; with another monitor's address, nobody finds the
// cluster.
test.each([
  ["correct files", {}, "in place"],
  ["another key", { key: "0" }, "wrong admin key"],
  [
    "another cluster's ceph.conf",
    { conf: conf.replaceAll(facts.fsid, "0") },
    "ceph.conf of another cluster",
  ],
  ["a ceph.conf without an fsid", { conf: "[global]\n" }, "ceph.conf of another cluster"],
  ["an unknown monitor", { conf: ours("10.9.8.7") }, "ceph.conf names unknown monitors: 10.9.8.7"],
  [
    "an unknown monitor beside a known one",
    { conf: ours("10.66.0.11, 10.9.8.7:6789") },
    "ceph.conf names unknown monitors: 10.9.8.7",
  ],
  ["a host without a monitor", { conf: ours("10.66.0.14") }, "ceph.conf names no current monitor"],
  ["an undeclared option", { conf: `${conf}debug ms = 1\n` }, "ceph.conf also sets debug_ms"],
  [
    "a key that everybody can read",
    { rights: "the key is a regular file, mode 0644, owner root:root\n" },
    "the key is a regular file, mode 0644, owner root:root",
  ],
])("reported: %s", (_, more, expected) => expect(described(more)).toBe(expected));

test("missing files are reported, but not on a host that should have none", () => {
  const bare = { code: 0, stdout: "", stderr: "", facts: {} };
  expect(describeAdminFiles(inputs, bare, known)).toBe("no ceph.conf; no admin key");
  expect(describeAdminFiles({ ...inputs, labels: [] }, bare, known)).toBe("in place");
});

// Broken by: comparing texts. After a monitor is added or removed, the files of the other hosts
// change a little later.
test.each([
  ["fewer monitors", ours("10.66.0.12")],
  ["a monitor that has left a host", ours("10.66.0.13,10.66.0.14")],
])("no difference: %s", (_, text) => expect(described({ conf: text })).toBe("in place"));

test("IPv6 addresses, and options that the orchestrator was told to add", () => {
  const list = "[v2:[fd00::1]:3300/0,v1:[fd00::1]:6789/0]";
  const wanted = { text: `${ours(list)}debug_ms = 1\n`, hostAddresses: [] };
  expect(described({ conf: `${ours("fd00::1")}debug-ms = 1\n` }, wanted)).toBe("in place");
  expect(described({ conf: ours("[fd00::2]:6789,fd00::1") }, wanted)).toBe(
    "ceph.conf names unknown monitors: fd00::2",
  );
});

// Broken by: waiting for a cluster that cannot be queried because of this very file.
test("if the cluster is silent, they are compared with what the orchestrator delivered last", async () => {
  class Silent extends FakeSession {
    override async probe(host: HostAccess, script?: Script) {
      const answer = await super.probe(host);
      return script?.text.includes("import") ? { ...answer, code: 4 } : answer;
    }
  }
  const read = (found: string) => {
    clearClusterCache();
    const answer = { stdout: conf, conf: found, key, rights: "" };
    return kind.read(new Silent({ node1: answer, node2: answer }), inputs);
  };
  expect((await read(ours("10.9.8.7")))?.inputs.adminFiles).toBe(
    "ceph.conf names unknown monitors: 10.9.8.7",
  );
  await expect(read(ours("10.66.0.12"))).rejects.toThrow(SilentError);
});

// Broken by: leaving it to the orchestrator, which remembers that it has delivered them, or copying
// what somebody has edited.
test("ceph.conf comes from the cluster, and the admin key from a host that can query it, through stdin only", async () => {
  clearClusterCache();
  const stdout = JSON.stringify({ ...documents, configuration: conf });
  const session = new FakeSession({
    node2: { stdout, keyring: "[client.admin]\n\tkey = KEY\n" },
    node1: { stdout },
  });
  const live = await kind.read(session, inputs);
  expect(live?.inputs.adminFiles).toBe("no ceph.conf; no admin key");
  await kind.update(session, live!.inputs, inputs, ["adminFiles"]);
  const [given] = session.ran;
  expect([given?.host, given?.script.vars]).toEqual(["node1", { text: conf }]);
  expect(given?.stdin).toBe("[client.admin]\n\tkey = KEY\n");
});
