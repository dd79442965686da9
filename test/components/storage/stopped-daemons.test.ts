/**
 * Daemons that do not run, and what becomes of them. `systemctl` and `journalctl` are stand-ins.
 */
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import { until } from "#components/storage/live/commands";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { stoppedDaemons } from "#components/storage/live/stopped-daemons";
import type { Script } from "#provider/kind";
import { kind } from "#components/storage/kinds/ceph-service/kind";
import { access, begun, FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { documents } from "./golden-cluster";

const fsid = "58008053-45af-86fa-9751-e7f6148e6658";
const corruption = "rocksdb: Corruption: checksum mismatch";
/** As `ceph-mon` 18.2.7 prints it, shortened. */
const log = `2026-03-04T05:06:07.891+0000 7f2a4c3d0d40 -1 ${corruption}
debug 2026-03-04T05:06:07.892+0000 7f2a4c3d0d40 -1 error opening mon data directory: (22) Invalid argument`;

const hostWith = (state: string, logs = log) =>
  new StandInHost(
    { systemctl: `echo ${state}`, journalctl: `cat <<'END'\n${logs}\nEND` },
    { [`ceph/${fsid}/mon.node3/unit.run`]: "", [`ceph/${fsid}/osd.1/unit.run`]: "" },
  );
const needed = [{ on: [access("node3")], daemons: "mon.*" }];

// Broken by: the last line, which is the consequence; or a line of a daemon that has been restarted
// by hand since.
test.each([
  ["failed", log, [`node3: mon.node3 is not running: ${corruption}`], true],
  ["activating", log, [`node3: mon.node3 is not running: ${corruption}`], false],
  [
    "failed",
    "starting\ndebug 2026-03-04T05:06:07.893+0000 7f2a4c3d0d40 -1 Error: no space left",
    ["node3: mon.node3 is not running: Error: no space left"],
    true,
  ],
  ["active", log, [], false],
  ["inactive", log, [], false],
])("a monitor whose unit is %s", async (state, logs, expected, final) => {
  expect(await stoppedDaemons(hostWith(state, logs), needed)).toEqual({ logs: expected, final });
});

/** Two of three monitors serve. The third host answers for its own unit. */
class Damaged extends FakeSession {
  constructor(readonly host = hostWith("failed")) {
    clearClusterCache();
    const status = { ...documents.status, quorum_names: ["node1", "node2"] };
    const stdout = JSON.stringify({ ...documents, status });
    super({ node1: { stdout }, node2: { stdout }, node3: { stdout } });
  }

  override async probe(to: HostAccess, script?: Script) {
    return script?.vars?.["daemons"] === undefined ? super.probe(to) : this.host.probe(to, script);
  }
}

const hosts = ["node1", "node2", "node3"];
const inputs = {
  members: hosts.map((h) => access(h)),
  service: "mon",
  disallowedLeaders: [],
  specification: "",
  hosts,
};

test("a preview names the monitor that does not run, with the cause", async () => {
  const live = await kind.read(new Damaged(), inputs);
  expect(live?.inputs.hosts).toEqual(["node1", "node2"]);
  expect(live?.warnings).toEqual([`node3: mon.node3 is not running: ${corruption}`]);
});

// Broken by: starting it again, which ends in the same way every time.
test("a monitor whose database is damaged is removed, so that the orchestrator recreates it", async () => {
  const session = new Damaged();
  const update = kind.update(session, { ...inputs, hosts: ["node1", "node2"] }, inputs, ["hosts"]);
  await begun(session, update, 3);
  expect(JSON.parse(session.ran[0]!.stdin)).toMatchObject([
    { command: { prefix: "orch daemon rm", names: ["mon.node3"], force: true } },
  ]);
});

test("a wait for a daemon that systemd no longer restarts fails at once, with the cause", async () => {
  const session = new Damaged();
  const wait = until(
    session,
    inputs.members,
    300,
    () => "starting mon",
    () => needed,
  );
  await expect(wait).rejects.toThrow(
    `starting mon; node3: mon.node3 is not running: ${corruption}`,
  );
});
