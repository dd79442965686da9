/**
 * A read-only mount. `findmnt` and `mount` are stand-ins: whether a driver obeys is shown on
 * machines.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { APPLY, READ } from "#components/storage/kinds/ceph-mount/kind";
import { access } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";

const folder = mkdtempSync(join(tmpdir(), "croft-mount-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const own = { conf: `${folder}/conf`, keyring: `${folder}/keyring`, table: `${folder}/fstab` };
const texts = ["conf", "keyring", "table", "kernel", "fuse"].map((name) => [`${name}_text`, ""]);
const vars = {
  ...own,
  ...Object.fromEntries(texts),
  unit: "u.service",
  mount: "/tmp",
  fresh: "no",
};

/** Has this mount's options until the first `mount`, and records the commands. */
const hostWith = (options: string, driver: "kernel" | "fuse") =>
  new StandInHost({
    findmnt: `if grep -qs ^mount "$host/calls"; then set -- rw; else set -- ${options}; fi
echo "fuse.ceph-fuse $1"`,
    modprobe: `[ ${driver} = kernel ]`,
    crictl: "exit 1",
    unshare: "exit 1",
    ...Object.fromEntries(
      ["mount", "umount", "systemctl"].map((name) => [name, `echo "${name} $*" >>"$host/calls"`]),
    ),
  });

// Broken by: checking only the type of the mount.
test.each([
  ["rw,noatime,user_id=0", "yes"],
  ["ro,noatime,user_id=0", undefined],
])("mounted with %s counts as mounted: %s", async (options, mounted) => {
  const { facts } = await hostWith(options, "fuse").probe(access("h"), { text: READ, vars });
  expect(facts["mounted"]).toBe(mounted);
});

// Broken by: the kernel's driver wherever it exists, which can block a host that is short of
// memory.
test("beside an OSD, the driver is ceph-fuse", async () => {
  const osd = { "ceph/1-2-3-4-5/osd.0/unit.run": "" };
  const drivers = [osd, {}].map(async (files) => {
    const host = new StandInHost({ modprobe: "", findmnt: "", crictl: "exit 1" }, files);
    return (await host.probe(access("h"), { text: READ, vars })).facts["driver"];
  });
  expect(await Promise.all(drivers)).toEqual(["fuse", "kernel"]);
});

test("on arm64, the driver is the kernel's even beside an OSD", async () => {
  const programs = { modprobe: "", findmnt: "", crictl: "exit 1", uname: "echo aarch64" };
  const host = new StandInHost(programs, { "ceph/1-2-3-4-5/osd.0/unit.run": "" });
  const { facts } = await host.probe(access("h"), { text: READ, vars });
  expect(facts["driver"]).toBe("kernel");
});

// Broken by: unmounting it first, after which pods hold a stale mount.
test.each([
  ["fuse", "mount --internal-only --options remount,rw /tmp"],
  ["kernel", `mount --internal-only --fstab ${own.table} --options remount,rw /tmp`],
] as const)("with the driver %s, it is remounted in place as writable", async (driver, order) => {
  const host = hostWith("ro,noatime", driver);
  await host.run(access("h"), { text: APPLY, vars });
  const calls = host.text("calls")?.split("\n") ?? [];
  expect(calls.filter((call) => /mount |restart/.test(call))).toEqual([order]);
});
