/**
 * The script that reads a cluster, with a stand-in for Ceph's library. What the real one answers is
 * in facts.test.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXECUTE, READ } from "#components/storage/live/session";
import { needs } from "../../support/prerequisites";

needs("python");

const folder = mkdtempSync(join(tmpdir(), "croft-ceph-"));
afterAll(() => rmSync(folder, { recursive: true }));
for (const file of ["ceph.conf", "ceph.client.admin.keyring"])
  writeFileSync(join(folder, file), "");

/** Answers `{}` to every command, except those that hang or fail. */
const library = `
import json, os, time
class Error(Exception): pass
class Rados:
    refused = 0
    def __init__(self, **_): self.new = True
    def connect(self, timeout):
        if not self.new: raise AssertionError("one that failed was asked again")
        self.new = False
        if Rados.refused < int(os.environ["REFUSES"]):
            Rados.refused += 1
            raise Error("election")
    def mon_command(self, cmd, inbuf):
        if json.loads(cmd).get("key") == "mgr/cephadm/inventory":
            return 0, b'{"a": {"hostname": "a", "addr": "10.9.8.7", "labels": ["x"], "status": ""}}', ""
        return self.answer("mon", json.loads(cmd)["prefix"])
    def mgr_command(self, cmd, inbuf): return self.answer("mgr", json.loads(cmd)["prefix"])
    def answer(self, to, prefix):
        if os.environ["HANGS"] == to + " " + prefix: time.sleep(60)
        if os.environ["FAILS"] == to + " " + prefix: return -5, b"", "no luck"
        if prefix == "config-key get": return -2, b"", "no such key"
        if os.environ["OFF"] == prefix: return 0, b"[]", ""
        if to == "mgr" and os.environ["OFF"]: return -2, b"", "No orchestrator configured"
        if prefix == "config dump": return 0, b'[{"name": "mgr/orchestrator/orchestrator", "value": "cephadm"}]', ""
        if prefix == "config-key dump":
            spec = json.dumps({"spec": {"service_name": "mon"}})
            return 0, json.dumps({"mgr/cephadm/spec.mon": spec}).encode(), ""
        if prefix == "status": return 0, b'{"mgrmap": {"available": true}}', ""
        if prefix == "config generate-minimal-conf": return 0, b"[global]\\n", ""
        if prefix == "mgr dump": return 0, b'{"active_name": "a", "active_gid": 7, "modules": ["cephadm"]}', ""
        if prefix == "orch host ls": return 0, b"[]", ""
        return 0, b"{}", ""
`;
writeFileSync(join(folder, "rados.py"), library);

interface Trouble {
  readonly hangs?: string;
  readonly fails?: string;
  /** The command whose answer says that the orchestrator is disabled. */
  readonly off?: string;
  /** How many connections are refused before one is accepted. */
  readonly refuses?: number;
}

function play(text: string, trouble: Trouble, input = "") {
  const env = {
    PATH: `${folder}:${process.env["PATH"]}`,
    PYTHONPATH: folder,
    HANGS: trouble.hangs ?? "",
    FAILS: trouble.fails ?? "",
    OFF: trouble.off ?? "",
    REFUSES: String(trouble.refuses ?? 0),
  };
  const program = text.replaceAll("/etc/ceph/", `${folder}/`).replaceAll("/var/lib/", `${folder}/`);
  const begun = Date.now();
  const { status, stdout, stderr } = spawnSync("sh", ["-c", program], {
    env,
    input,
    encoding: "utf8",
  });
  return { status, stdout, stderr, seconds: (Date.now() - begun) / 1000 };
}

const readWith = (trouble: Trouble) => play(READ, trouble);

test("a cluster that answers", () => {
  const { status, stdout } = readWith({});
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({
    services: "{}",
    hosts: [],
    identity: null,
    configuration: "[global]\n",
  });
});

// Broken by: taking a disabled orchestrator for one without services, which a preview would promise
// to create again.
test("the hosts and services of a disabled orchestrator are read from the monitors", () => {
  const { status, stdout } = readWith({ off: "config dump" });
  expect(status).toBe(0);
  const parsed = JSON.parse(stdout) as { services: string; hosts: object[]; orchestrator: object };
  expect(parsed.orchestrator).toMatchObject({ backend: "", enabled: true });
  expect(JSON.parse(parsed.services)).toEqual({ service_name: "mon" });
  expect(parsed.hosts).toEqual([{ hostname: "a", addr: "10.9.8.7", labels: ["x"], status: "" }]);
});

// Broken by: asking the monitor of a bootstrap that failed. Its key is there, but the cluster was
// never completed.
test("an unfinished bootstrap is no cluster, unless there are OSDs", () => {
  const record = join(folder, "croft/ceph");
  mkdirSync(record, { recursive: true });
  writeFileSync(join(record, "bootstrapping"), "");
  expect(readWith({})).toMatchObject({
    status: 3,
    stderr: expect.stringContaining("not finished"),
  });
  mkdirSync(join(folder, "ceph/1-2-3-4-5/osd.0"), { recursive: true });
  expect(readWith({}).status).toBe(0);
  rmSync(record, { recursive: true });
});

// Broken by: asking with the host's own library, which does not know the type of this key.
test("with a key of the new type, the script runs inside a Ceph container", () => {
  const keyring = join(folder, "ceph.client.admin.keyring");
  writeFileSync(keyring, "[client.admin]\n\tkey = AgBnew==\n");
  const podman = join(folder, "podman");
  // As podman does it: lists containers, and runs the command after the container's name.
  const stand = `#!/bin/sh
if [ "$1" = ps ]; then cat "$0.running"; exit; fi
while [ "$1" != c0ffee ]; do shift; done
shift
echo "$CROFT_ADMIN_KEY" >"$0.key"
exec "$@"`;
  writeFileSync(podman, stand, { mode: 0o755 });
  writeFileSync(`${podman}.running`, "");
  expect(readWith({})).toMatchObject({
    status: 4,
    stderr: "no container of Ceph runs on this host\n",
  });
  writeFileSync(`${podman}.running`, "ceph-1-mon-a\nceph-1-osd-0\nc0ffee\n");
  const order = JSON.stringify([{ to: "mon", command: { prefix: "osd in" } }]);
  expect(play(EXECUTE, {}, order).status).toBe(0);
  expect(readWith({}).status).toBe(0);
  expect(readFileSync(`${podman}.key`, "utf8")).toBe("AgBnew==\n");
  expect(readWith({ refuses: 1 }).status).toBe(4);
  writeFileSync(keyring, "");
});

// Broken by: trusting the library's own timeout, which it ignores.
test("a manager that hangs is not waited for, and its part is unknown instead of empty", () => {
  const { status, stdout, seconds } = readWith({ hangs: "mgr orch ls" });
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ services: null, hosts: null });
  expect(seconds).toBeLessThan(20);
});

test("if the monitors stop answering, the read ends and names the command without an answer", () => {
  const { status, stderr, seconds } = readWith({ hangs: "mon osd dump" });
  expect({ status, stderr: stderr.trim() }).toEqual({
    status: 4,
    stderr: "the monitors do not answer osd dump: no answer within 8 s",
  });
  expect(seconds).toBeLessThan(20);
});

// Broken by: taking a failed command for a missing object, which a preview would promise to create
// again.
test("a command that fails counts as unanswered", () => {
  const { status, stderr } = readWith({ fails: "mon fs dump" });
  expect({ status, stderr: stderr.trim() }).toEqual({
    status: 4,
    stderr: "the monitors do not answer fs dump: no luck",
  });
});

// Broken by: a command that fails while a monitor joins, which sometimes fails the bring-up of a
// cluster.
test("a command waits for an election to end, and a read reports it at once", () => {
  const order = JSON.stringify([{ to: "mon", command: { prefix: "osd in" } }]);
  expect(play(EXECUTE, { refuses: 2 }, order).status).toBe(0);
  expect(readWith({ refuses: 1 })).toMatchObject({
    status: 4,
    stderr: "the monitors do not answer: election\n",
  });
});

// Broken by: trusting the status. The orchestrator also reports success for a host that it has not
// scanned yet.
test("an answer without the text that confirms the change is a failure", () => {
  const order = (doneText: string) =>
    JSON.stringify([{ to: "mgr", command: { prefix: "orch daemon add osd" }, doneText }]);
  expect(play(EXECUTE, {}, order("{")).status).toBe(0);
  expect(play(EXECUTE, {}, order("Created"))).toMatchObject({
    status: 1,
    stderr: "orch daemon add osd had no effect: {}\n",
  });
});
