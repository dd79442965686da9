/**
 * The user of Ceph's image, made by the real `useradd` in a folder. Ubuntu's `install`, which needs
 * it, is not run.
 */
import { expect, test } from "vitest";
import { kind } from "#components/storage/kinds/ceph-image/kind";
import { settled } from "#components/storage/live/settled";
import { scriptFrom } from "../../support/scripts";
import { access, FakeSession } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";

const programs = {
  podman: 'if [ "$1" = pull ]; then touch "$host/pulled"; else echo ceph@sha256:abc; fi',
  getent: 'grep "^[^:]*:[^:]*:$2:" "$host/etc/$1"',
  groupadd: '/usr/sbin/groupadd --prefix "$host" "$@"',
  useradd: '/usr/sbin/useradd --prefix "$host" --no-log-init "$@"',
};
const image = { access: access("node1"), reference: "ceph:v19", digest: "abc", ...settled.image };

const hostWith = (name: string, user: number, group: number) =>
  new StandInHost(programs, {
    "etc/passwd": `${name}:x:${user}:${group}::/:/bin/false\n`,
    "etc/group": `${name}:x:${group}:\n`,
  });

test.each([
  ["ceph", 64045, 64045, "no user 167"],
  ["other", 167, 100, "no group 167"],
  ["other", 100, 167, "no user 167"],
])(
  "a host with %s (%d, %d) gets what it lacks, and pulls nothing",
  async (name, uid, gid, user) => {
    const machine = hostWith(name, uid, gid);
    const before = machine.text("etc/passwd");
    const live = (await kind.read(machine, image))!.inputs;
    expect(live).toEqual({ ...image, user });
    await kind.update(machine, live, image, ["user"]);
    expect((await kind.read(machine, image))?.inputs).toEqual(image);
    expect(machine.text("etc/passwd")).toContain(before);
    expect(machine.text("pulled")).toBe(undefined);
  },
);

test("a new host gets the user with the image", async () => {
  const machine = hostWith("root", 0, 0);
  await kind.create(machine, image);
  expect(machine.text("etc/passwd")).toMatch(/^croft-ceph:.:167:167:.*nologin$/m);
  expect(machine.text("pulled")).toBe("");
});

test.each([
  [
    "QEMU's kvm64",
    "fpu sse sse2 pni cx16 hypervisor",
    [expect.stringMatching(/^node1 cannot run Ceph.* lacks popcnt, sse4_1, sse4_2, ssse3\. /)],
  ],
  ["Nehalem", "fpu sse sse2 pni ssse3 cx16 sse4_1 sse4_2 popcnt", []],
  ["arm64", "", []],
])("a processor below x86-64-v2 is refused: %s", async (_, flags, refusals) =>
  expect(await kind.refuse!(new FakeSession({ node1: { flags } }), image)).toEqual(refusals),
);

test.runIf(process.arch === "x64")(
  "the processor's flags are read from /proc/cpuinfo",
  async () => {
    const text = scriptFrom("components/storage/kinds/ceph-image/kind.sh", "read_cpu_flags");
    const { facts } = await new StandInHost({}).probe(image.access, { text });
    expect(facts["flags"]?.split(" ")).toContain("sse2");
  },
);
