/**
 * Regaining access to a cluster that answers no host. `cephadm`, which queries a monitor, is a
 * stand-in.
 */
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import type { RunOptions, Script } from "#provider/kind";
import type { CephClusterInputs } from "#components/storage/kinds/ceph-cluster/resource";
import { served } from "#components/storage/kinds/ceph-cluster/serving";
import { access, FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { text } from "./golden-cluster";

/** A monitor's answers. The file `key` has the admin key, if there is one. */
const cephadm = `while [ "$1" != -n ]; do shift; done
shift 4
case $* in
  "config generate-minimal-conf") echo "[global]" ;;
  "auth get-key client.admin") cat "$host/key" 2>/dev/null ;;
  "auth get-or-create-key client.admin") printf NEW ;;
  "auth import -i -") cat >"$host/imported" ;;
esac`;

/** One host with real files. Its monitors answer nobody until an admin key has been imported. */
class Silent extends FakeSession {
  readonly host: StandInHost;

  constructor(files: Readonly<Record<string, string>>) {
    clearClusterCache();
    super({ node1: { stdout: text } });
    const monitor = { "ceph/F/mon.node1/keyring": "" };
    this.host = new StandInHost({ cephadm, systemctl: "" }, { ...monitor, ...files });
  }

  override async probe(to: HostAccess) {
    const answer = await super.probe(to);
    return this.host.text("imported") === undefined ? { ...answer, code: 4 } : answer;
  }

  override async run(to: HostAccess, script: Script, options: RunOptions = {}) {
    await this.host.run(to, script, options);
    return super.run(to, script, options);
  }
}

const keyring = (key: string) =>
  `[client.admin]\n\tkey = ${key}\n` +
  ["mds", "mgr", "mon", "osd"].map((daemon) => `\tcaps ${daemon} = "allow *"\n`).join("");

// Broken by: doing nothing if there is a key, although the monitors reject it.
test.each<[string, Record<string, string>, string]>([
  [
    "the admin key has lost its caps",
    { key: "KEY", "ceph-etc/ceph.client.admin.keyring": keyring("KEY") },
    "KEY",
  ],
  [
    "the monitors have another admin key",
    { key: "KEY", "ceph-etc/ceph.client.admin.keyring": keyring("OLD") },
    "KEY",
  ],
  [
    "the monitors have no admin key",
    { "ceph-etc/ceph.client.admin.keyring": keyring("OLD") },
    "OLD",
  ],
  ["neither monitors nor host have an admin key", {}, "NEW"],
])("access is regained if %s", async (_, files, key) => {
  const session = new Silent({ ...files, "ceph-etc/ceph.conf": "mon_host = 192.0.2.1\n" });
  const inputs = { members: [access("node1")], fsid: "F" } as unknown as CephClusterInputs;
  await served(session, inputs);
  const { host } = session;
  expect(host.text("imported")).toBe(keyring(key));
  expect(host.text("ceph-etc/ceph.client.admin.keyring")).toBe(keyring(key));
  expect(host.text("ceph-etc/ceph.conf")).toBe("[global]\n");
});

// Broken by: trying only the first host, which may have no monitor or a broken one.
test("if the first host cannot regain access, the next one is tried", async () => {
  const asked: string[] = [];
  class FirstCannot extends FakeSession {
    override async probe(to: HostAccess) {
      const answer = await super.probe(to);
      return asked.includes("node2") ? answer : { ...answer, code: 4 };
    }
    override async run(to: HostAccess, script: Script) {
      const isRescue = script.text.includes("generate-minimal-conf");
      if (isRescue) asked.push(to.host);
      if (isRescue && to.host === "node1") throw new Error("exit code 1");
      return super.run(to, script);
    }
  }
  clearClusterCache();
  const members = ["node1", "node2", "node3"].map((name) => access(name));
  const session = new FirstCannot(
    Object.fromEntries(members.map((m) => [m.host, { stdout: text }])),
  );
  await served(session, { members, fsid: "F" } as unknown as CephClusterInputs);
  expect(asked).toEqual(["node1", "node2"]);
});
