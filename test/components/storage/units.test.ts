/** Whether Ceph starts at a host's next boot. `systemctl` is a stand-in. */
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { kind } from "#components/storage/kinds/ceph-host/kind";
import { settled } from "#components/storage/live/settled";
import {
  awaiting,
  enableUnits,
  enabling,
  readUnits,
  describeUnits,
} from "#components/storage/kinds/ceph-host/units";
import { access, FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { documents } from "./golden-cluster";

const files = {
  "systemd/ceph.target": "",
  "systemd/ceph-F.target": "",
  "systemd/ceph-F@.service": "",
  "ceph/F/mon.a/unit.run": "x",
  "ceph/F/mon.a/config": "x",
  "ceph/F/mon.a/keyring": "x",
  "ceph/F/osd.0/unit.run": "x",
  "ceph/F/osd.0/unit.meta": "x",
  "ceph/F/osd.0/config": "x",
  "ceph/F/osd.0/keyring": "x",
  // Not a daemon of Ceph's own, so it has neither file.
  "ceph/F/node-exporter.a/unit.run": "x",
  // The orchestrator's own files, which are no daemons.
  "ceph/F/cephadm.0123": "",
  "ceph/F/config/ceph.conf": "",
  "ceph/F/crash/posted": "",
  "ceph-log/F/ceph.log": "",
};

/**
 * Reports these states for these units and "enabled" for all others, and records every other
 * command.
 */
const hostWith = (
  states: Readonly<Record<string, string>>,
  more: Record<string, string> = files,
) => {
  const cases = Object.entries(states).map(([unit, state]) => `${unit}) echo ${state} ;;`);
  const systemctl = `if [ "$1" != is-enabled ]; then echo "$*" >>"$host/orders"; exit; fi
shift 2
for unit in "$@"; do case $unit in ${cases.join(" ")} *) echo enabled ;; esac; done`;
  return new StandInHost({ systemctl }, more);
};

const described = async (host: StandInHost) =>
  describeUnits(await host.probe(access("a"), readUnits("F")));

const redeployed = ({ ran }: FakeSession) =>
  ran
    .filter(({ stdin }) => stdin !== "")
    .flatMap(({ stdin }) => JSON.parse(stdin) as { command: { name?: string } }[])
    .flatMap(({ command }) => command.name ?? []);

// Broken by: checking only whether daemons run. After a boot, none of them would.
test("disabled and masked units are named", async () => {
  expect(await described(hostWith({}))).toBe("enabled");
  const states = { "ceph-F.target": "disabled", "ceph-F@osd.0.service": "masked" };
  expect(await described(hostWith(states))).toBe(
    "ceph-F.target is disabled, ceph-F@osd.0.service is masked",
  );
});

test("a host without Ceph daemons has nothing to start", async () => {
  expect(await described(hostWith({}, {}))).toBe("enabled");
});

test("all units are enabled, the masked ones after unmasking", async () => {
  const host = hostWith({ "ceph-F@osd.0.service": "masked" });
  expect((await host.run(access("a"), enabling("F"))).facts).toEqual({});
  expect(host.text("orders")).toBe(
    "--quiet unmask -- ceph-F@osd.0.service\n" +
      "--quiet enable -- ceph.target ceph-F.target ceph-F@mon.a.service ceph-F@node-exporter.a.service ceph-F@osd.0.service\n",
  );
});

// Broken by: ignoring units without a state. After a boot none would run, and cephadm does not
// recreate their file.
test("units without a file are named, and nothing is enabled until they have one", async () => {
  const host = hostWith({ "ceph.target": "disabled" });
  await host.run(access("a"), { text: "rm /etc/systemd/system/ceph-*@.service" });
  expect(await described(host)).toBe(
    "ceph-F@mon.a.service is gone, ceph-F@node-exporter.a.service is gone, ceph-F@osd.0.service is gone, " +
      "ceph.target is disabled",
  );
  expect((await host.run(access("a"), enabling("F"))).facts).toEqual({
    any: " mon.a node-exporter.a osd.0",
  });
  expect(host.text("orders")).toBeUndefined();
});

// Broken by: ignoring what no running daemon misses. After a boot, none of them would have it.
test("missing folders that the containers mount are named and created", async () => {
  const host = hostWith({});
  const text = "rm -r /var/log/ceph /var/lib/ceph/F/crash";
  await host.run(access("a"), { text });
  expect(await described(host)).toMatch(/^\S+\/ceph-log\/F is gone, \S+\/F\/crash is gone$/);
  await host.run(access("a"), enabling("F"));
  expect(await described(host)).toBe("enabled");
});

test("a log of cephadm that all users can read is named and hidden", async () => {
  const host = hostWith({}, { ...files, "ceph-log/cephadm.log": "" });
  await host.run(access("a"), { text: "chmod 0755 /var/log/ceph" });
  expect(await described(host)).toMatch(/^all users can read the keys in \S+\/cephadm.log$/);
  await host.run(access("a"), enabling("F"));
  expect(await described(host)).toBe("enabled");
});

// Broken by: assuming that an enabled unit will start. A drop-in may prevent that, or start
// something else.
test("drop-ins for one daemon or for all are undeclared, and are removed", async () => {
  const drops = ["ceph-F@osd.0.service.d/own.conf", "ceph-F@.service.d/all.conf"];
  const dropped = Object.fromEntries(drops.map((path) => [`systemd/${path}`, "x"]));
  const host = hostWith({}, { ...files, ...dropped });
  expect(await described(host)).toMatch(
    /^\S+\/ceph-F@osd\.0\.service\.d\/own\.conf is undeclared, \S+\/ceph-F@\.service\.d\/all\.conf is undeclared$/,
  );
  await host.run(access("a"), enabling("F"));
  expect(await described(host)).toBe("enabled");
});

// Broken by: checking only units. A running daemon needs none of these files, but it would not
// start after a boot.
test("missing and empty files of a daemon are named, and each such daemon has to be redeployed", async () => {
  const host = hostWith({});
  const folder = "/var/lib/ceph/F";
  const text = `rm ${folder}/osd.0/unit.run ${folder}/mon.a/keyring; : >${folder}/mon.a/config`;
  await host.run(access("a"), { text });
  expect(await described(host)).toBe(
    "mon.a has no config, mon.a has no keyring, osd.0 has no unit.run",
  );
  expect((await host.run(access("a"), enabling("F"))).facts).toEqual({ lost: " mon.a osd.0" });
  expect(host.text("orders")).toBeUndefined();
});

test("a daemon with missing files is redeployed, and then all units are enabled", async () => {
  const stdout = JSON.stringify(documents);
  const session = new FakeSession({ node1: { stdout, lost: "osd.0" } });
  const members = [access("node1")];
  await enableUnits(session, { access: access("node1"), members, fsid: "F" });
  const [first, order, , last] = session.ran;
  expect(JSON.parse(order!.stdin)).toMatchObject([
    { to: "mgr", command: { prefix: "orch daemon redeploy", name: "osd.0" } },
  ]);
  expect(session.ran).toHaveLength(4);
  expect(last!.script).toEqual(first!.script);
});

// Broken by: taking the last daemon. The orchestrator cannot redeploy one without a key, and `up`
// failed for ever.
test.each([
  [" mon.node1 osd.0", ["osd.0"]],
  [" mon.node1 osd.9", ["mon.node1"]],
  [" osd.9", []],
])("of%s, %j brings the units back, since osd.9 is purged", async (any, wanted) => {
  clearClusterCache();
  const auth = [{ entity: "osd.0", caps: {}, key: "hash" }];
  const stdout = JSON.stringify({ ...documents, auth });
  const session = new FakeSession({ node1: { stdout, any } });
  await enableUnits(session, { access: access("node1"), members: [access("node1")], fsid: "F" });
  expect(redeployed(session)).toEqual(wanted);
});

// Broken by: waiting for another daemon than the redeployed one, or not waiting until it has its
// files.
test("only the redeployed daemon is waited for", async () => {
  const systemctl = `echo "$*" >>"$host/orders"; echo @4102444800`;
  const host = new StandInHost({ systemctl, sleep: ":" }, files);
  await host.run(access("a"), awaiting("F", "osd.0"));
  expect(host.text("orders")).toBe(
    "show -p ActiveEnterTimestamp --timestamp=unix --value -- ceph-F@osd.0.service\n",
  );
  await host.run(access("a"), { text: "rm /var/lib/ceph/F/mon.a/keyring" });
  await expect(host.run(access("a"), awaiting("F", "mon.a"))).rejects.toThrow(
    "timed out waiting for the orchestrator to create the files of ceph-F@mon.a.service",
  );
});

// Broken by: a service that somebody has set to unmanaged. The orchestrator ignores its daemons,
// and `up` failed for ever.
test.each([
  ["mgr.node1.abcdef", ["mgr"]],
  ["mds.home.node1.abcdef", ["mds.home"]],
  ["mon.node1", ["mon"]],
  ["osd.0", []],
])("before %s is redeployed, its service is managed: %j", async (daemon, services) => {
  clearClusterCache();
  const session = new FakeSession({ node1: { stdout: JSON.stringify(documents), lost: daemon } });
  await enableUnits(session, { access: access("node1"), members: [access("node1")], fsid: "F" });
  const commands = session.ran
    .filter(({ stdin }) => stdin !== "")
    .flatMap(({ stdin }) => JSON.parse(stdin) as { command: Record<string, string> }[])
    .map(({ command }) => `${command["prefix"]} ${command["service_name"] ?? command["name"]}`);
  expect(commands).toEqual([
    ...services.map((service) => `orch set-managed ${service}`),
    `orch daemon redeploy ${daemon}`,
  ]);
});

// Broken by: redeploying them at the same time, and with them all monitors of a small site.
test("several daemons are redeployed one after another", async () => {
  clearClusterCache();
  const lost = " mon.node1 osd.0";
  const session = new FakeSession({ node1: { stdout: JSON.stringify(documents), lost } });
  await enableUnits(session, { access: access("node1"), members: [access("node1")], fsid: "F" });
  expect(redeployed(session)).toEqual(["mon.node1", "osd.0"]);
  expect(session.ran).toHaveLength(6);
});

// Broken by: ending as soon as the files exist. The orchestrator restarts the daemon after that,
// and the next read would miss it.
test("a redeployed daemon is up again before the host is done", async () => {
  const withOsd = (up: 0 | 1) => {
    const { osds } = documents.osdDump;
    return JSON.stringify({
      ...documents,
      osdDump: { ...documents.osdDump, osds: osds.map((osd) => ({ ...osd, up })) },
    });
  };
  // In the answer to the script that waits for the files, and in the first read after it.
  let downs = 2;
  class Redeploying extends FakeSession {
    override async probe(host: HostAccess) {
      const down = this.ran.length >= 3 && downs-- > 0;
      return { ...(await super.probe(host)), stdout: withOsd(down ? 0 : 1) };
    }
  }
  clearClusterCache();
  const session = new Redeploying({ node1: { lost: "osd.0" } });
  await enableUnits(session, { access: access("node1"), members: [access("node1")], fsid: "F" });
  expect(session.ran).toHaveLength(4);
  expect(downs).toBeLessThan(0);
});

// Broken by: showing a second difference for what `ceph orch host maintenance enter` does by
// itself.
test("disabled units show in the host's resource, but not during maintenance", async () => {
  const inputs = {
    access: access("node1"),
    members: [access("node1")],
    fsid: "F",
    address: "10.66.0.11",
    labels: [],
    osdMemoryTargetBytes: 1,
    ...settled.host,
  };
  const read = async (status: string) => {
    clearClusterCache();
    const hosts = [{ hostname: "node1", addr: "10.66.0.11", labels: [], status }];
    const stdout = JSON.stringify({ ...documents, hosts });
    const session = new FakeSession({ node1: { stdout, units: "ceph.target is disabled\n" } });
    return (await kind.read(session, inputs))?.inputs;
  };
  expect(await read("")).toMatchObject({ units: "ceph.target is disabled", maintenance: false });
  expect(await read("maintenance")).toMatchObject({ units: "enabled", maintenance: true });
});
