import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, statfsSync, symlinkSync } from "node:fs";
import { cpus, hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import {
  type MachineFacts,
  machineFacts,
  machineFaults,
  machineWarnings,
  renamingFaults,
} from "#components/host/kinds/machine/facts";
import { KEEP_HOSTS_FILE, kind, READ } from "#components/host/kinds/machine/kind";
import type { MachineInputs } from "#components/host/kinds/machine/resource";
import { sentenceOf } from "#provider/description";
import type { HostSession } from "#provider/ssh/host-session";
import { FakeSession, type Hosts } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { openSession } from "../../provider/support/sessions";
import { Sshd } from "../../provider/support/sshd";
import { blockDevice, has } from "../../support/prerequisites";

// Not proved here: that the host name is changed. The lab's tests do that.

/** A block device of this machine, if it has one. */
const block = blockDevice();

async function inFolder(work: (folder: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "croft-disks-"));
  try {
    await work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const fit: MachineFacts = {
  hostname: "node1",
  architecture: "arm64",
  kernel: "6.1.0",
  memoryMiB: 2048,
  capacity: { cpus: 2, freeGiB: 7 },
  disks: ["/dev/disk/by-id/a"],
  doubles: [],
  now: 1000,
  init: "systemd",
  memoryCgroup: true,
  commandLineFile: "",
  pageBytes: 4096,
  readOnly: "",
  belongs: "",
  hostsFileAtBoot: "kept",
  ssh: { atBoot: "starts", unit: "", target: "", complaint: "" },
};
const wanted: MachineInputs = {
  access: { host: "node1", address: "192.0.2.1", port: 22, user: "root", hostKey: "" },
  hostname: "node1",
  architecture: "arm64",
  disks: ["/dev/disk/by-id/a"],
  minimumMemoryMiB: 2048,
  demand: { cpus: 2, freeGiB: 7 },
  sshAtBoot: "starts",
  hostsFileAtBoot: "kept",
  fileSystems: "writable",
  power: "on",
  switching: {},
};

// Broken by: asking the machine, which needs its neighbours' consent and not its own.
test("a node is not stopped while no other control plane could take its pods", async () => {
  const access = { ...wanted.access, offline: true, stopped: true };
  const peer = { ...wanted.access, host: "node2" };
  const stopping = {
    ...wanted,
    access,
    power: "off",
    switching: { controlPlanes: [access, peer] },
  };
  const said = (hosts: Hosts) => kind.refuse!(new FakeSession(hosts), stopping as MachineInputs);
  expect(await said({})).toEqual(["no other control plane is ready to move its pods"]);
  expect(sentenceOf(kind, "update", stopping as MachineInputs)).toBe(
    "drain node1 and switch it off",
  );
});

test("the unmet preconditions of a stopped machine show once it is switched on", async () => {
  const asleep = { ...wanted, power: "off" as const };
  expect(await kind.refuse!(new FakeSession({}), wanted, asleep)).toEqual([]);
});

test.each<[string, Partial<MachineFacts>, string[]]>([
  ["fit, clock 60 s fast", { now: 1060 }, []],
  ["61 s fast", { now: 1061 }, ['has a clock that is 61 s fast: set it ("timedatectl")']],
  ["61 s slow", { now: 939 }, ['has a clock that is 61 s slow: set it ("timedatectl")']],
  [
    "too little memory",
    { memoryMiB: 2047 },
    [
      "has 2047 MiB of memory; its roles need 2048: give it more, or move one of its roles to another machine",
    ],
  ],
  [
    "one CPU",
    { capacity: { cpus: 1, freeGiB: 7 } },
    [
      "has 1 CPU, and kubeadm needs 2 on a control plane: give it another, or make another machine the control plane",
    ],
  ],
  [
    "a small disk",
    { capacity: { cpus: 2, freeGiB: 6.99 } },
    ["has 6.9 GiB free in /var/lib, and its roles need 7: free some space, or use a larger disk"],
  ],
  [
    "a node that has used its space",
    { capacity: { cpus: 2, freeGiB: 1 }, belongs: "a Kubernetes cluster" },
    [],
  ],
  [
    "a disk twice",
    { doubles: [["/dev/disk/by-id/wwn-a", "/dev/disk/by-id/a"]] },
    ["has one disk under two names, /dev/disk/by-id/a and /dev/disk/by-id/wwn-a: keep one of them"],
  ],
  ["a disk missing", { disks: [] }, ["has no disk /dev/disk/by-id/a"]],
  [
    "an SSH server that would not start again",
    { ssh: { atBoot: "", unit: "", target: "", complaint: "no hostkeys available" } },
    [
      "has an SSH server that would not start at the next boot, locking everyone out: no hostkeys available; " +
        'fix its configuration, or SSHD_OPTS in /etc/default/ssh, until "sshd -t $SSHD_OPTS" prints nothing',
    ],
  ],
  [
    "all at once",
    { architecture: "arm64 kernel with armhf packages", init: "init", memoryCgroup: false },
    [
      "is declared arm64, but runs arm64 kernel with armhf packages",
      "runs init, but services need systemd",
      'has no memory cgroup: add "cgroup_enable=memory" to its kernel command line, and reboot it',
    ],
  ],
])("preconditions: %s", (_, change, expected) => {
  expect(machineFaults({ ...fit, ...change }, wanted, 1000)).toEqual(expected);
});

// Broken by: comparing with the time at which the answer arrives. Another read of the same host may
// hang for two minutes.
test.each([
  ["a slow answer", 90, []],
  ["a slow clock", 0, ['node1 has a clock that is 90 s slow: set it ("timedatectl")']],
])("a host's clock, with %s", async (_, delay, expected) => {
  vi.useFakeTimers({ now: 1_000_000 });
  onTestFinished(() => void vi.useRealTimers());
  const facts = {
    now: String(910 + delay),
    machine: "aarch64",
    packages: "arm64",
    init: "systemd",
  };
  const reader = {
    probe: () => {
      vi.advanceTimersByTime(delay * 1000);
      return Promise.resolve({
        code: 0,
        stdout: "",
        stderr: "",
        facts: { ...facts, cgroups: "yes" },
      });
    },
  };
  const needs = { ...wanted, disks: [], minimumMemoryMiB: 0 };
  expect(await kind.refuse!(reader, needs, needs)).toEqual(expected);
});

// Broken by: renaming a member. Its clusters would then know a host that no longer exists.
test.each<[string, Partial<MachineFacts>, boolean]>([
  ["a fresh host takes its name", { hostname: "debian" }, true],
  ["a member whose record was lost keeps its name", { belongs: "a Kubernetes cluster" }, true],
  [
    "a member with another name is refused",
    { hostname: "node2", belongs: "a Ceph cluster" },
    false,
  ],
])("adding a host to the inventory: %s", (_, change, welcome) => {
  const said = renamingFaults({ ...fit, ...change }, wanted);
  expect(said.length === 0).toBe(welcome);
  if (!welcome)
    expect(said).toEqual([
      "is node2, a member of a Ceph cluster, or a copy of its disk: call it node2 in the inventory, or reinstall it to add it as node1",
    ]);
});

test("host name and architecture combine what several sources report", () => {
  const facts = { hostname: "a", boot_hostname: "b\n", machine: "aarch64", packages: "armhf" };
  const answer = { code: 0, stdout: "", stderr: "", facts };
  expect(machineFacts(answer)).toMatchObject({
    hostname: "a (b from the next boot)",
    architecture: "arm64 kernel with armhf packages",
  });
});

/** Lines as Raspberry Pi Imager, cloud-init's documentation and JSON have them. */
test.each([
  ["manage_etc_hosts: true", "rewritten by cloud-init"],
  ["manage_etc_hosts: localhost", "rewritten by cloud-init"],
  ['"manage_etc_hosts": True', "rewritten by cloud-init"],
  ["manage_etc_hosts: false", "kept"],
  ["#manage_etc_hosts: true", "kept"],
])("/etc/hosts at the next boot, with %s", async (line, expected) => {
  const host = new StandInHost();
  const here = (text: string) => text.replaceAll("/etc/cloud", "/etc/ceph");
  const modules = "cloud_init_modules:\n - update_hostname\n - update_etc_hosts\n - users_groups\n";
  const text = `mkdir -p /etc/cloud; printf '%s\n${modules}' '${line}' >/etc/cloud/cloud.cfg`;
  await host.run(wanted.access, { text: here(text) });
  const readNow = async () =>
    machineFacts(await host.probe(wanted.access, { text: here(READ), vars: { disks: "" } }));

  expect((await readNow()).hostsFileAtBoot).toBe(expected);
  await host.run(wanted.access, { text: here(KEEP_HOSTS_FILE) });
  expect((await readNow()).hostsFileAtBoot).toBe("kept");
  expect(host.text("ceph-etc/cloud.cfg")).toBe(
    `${line}\n${modules.replace(" - update_etc_hosts", "# - update_etc_hosts")}`,
  );
});

describe.runIf(has("sshd"))("Machine on a real host", () => {
  let session: HostSession;
  let declared: MachineInputs;
  beforeAll(async () => {
    const sshd = await Sshd.start();
    session = openSession(sshd).session;
    declared = { ...wanted, access: sshd.access(), disks: ["/dev/disk/by-id/none"] };
  });

  test("a read reports what the host is", async () => {
    const live = await kind.read(session, { ...declared, minimumMemoryMiB: 1 << 30 });
    const memory = Number(/MemTotal: +(\d+)/.exec(readFileSync("/proc/meminfo", "utf8"))?.[1]);
    expect(live?.inputs.hostname).toMatch(new RegExp(`^${hostname()}`));
    expect(live?.inputs.architecture).toBe(
      execFileSync("dpkg", ["--print-architecture"], { encoding: "utf8" }).trim(),
    );
    expect(live?.inputs).toMatchObject({ disks: [], minimumMemoryMiB: Math.floor(memory / 1024) });
    expect(live?.outputs).toEqual({
      kernel: execFileSync("uname", ["-r"], { encoding: "utf8" }).trim(),
      memoryMiB: Math.floor(memory / 1024),
    });
  });

  // Broken by: comparing names, of which udev gives one disk several.
  test.runIf(has("blockDevice"))(
    "two names for one disk are refused, even if one links to the other",
    () =>
      inFolder(async (folder) => {
        const [first, second] = [join(folder, "ata-one"), join(folder, "wwn-one")];
        symlinkSync(block!, first);
        symlinkSync(first, second);
        const twice = { ...declared, disks: [first, second] };
        expect((await kind.read(session, twice))?.inputs.disks).toEqual([first, second]);
        expect((await kind.refuse!(session, twice)).join("\n")).toContain(
          `has one disk under two names, ${first} and ${second}: keep one of them`,
        );
        const once = await kind.refuse!(session, { ...declared, disks: [second] });
        expect(once.join("\n")).not.toContain("disk");
      }),
  );

  test("the CPUs and the free space are the machine's", async () => {
    const greedy = { ...declared, demand: { cpus: 1e6, freeGiB: 1e9 } };
    const faults = (await kind.refuse!(session, greedy)).join("\n");
    expect(faults).toContain(`twin has ${cpus().length} CPU`);
    const { bavail, bsize } = statfsSync("/var/lib");
    const free = Number(/twin has ([\d.]+) GiB free/.exec(faults)?.[1]);
    expect(free).toBeCloseTo((bavail * bsize) / 2 ** 30, -1);
  });

  test("an unfit host is refused with every reason, and keeps its name", async () => {
    const unfit = { ...declared, hostname: "other", minimumMemoryMiB: 1e9 };
    expect((await kind.refuse!(session, unfit)).join("\n")).toMatch(
      /twin has no disk \/dev\/disk\/by-id\/none\ntwin has \d+ MiB of memory; its roles need 1000000000/,
    );
    expect(execFileSync("hostname", { encoding: "utf8" }).trim()).toBe(hostname());
  });
});

/** The facts of a host whose /boot and /proc/mounts are among these files. */
async function factsWith(files: Readonly<Record<string, string>>, binaries = {}) {
  const host = new StandInHost({ folder: "echo $host", ...binaries }, { mounts: "", ...files });
  const text = `cd "$(folder)"\n${READ.replaceAll(" /boot/", " boot/").replace("/proc/mounts", "mounts")}`;
  return machineFacts(await host.probe(wanted.access, { text, vars: { disks: "" } }));
}

test.each([
  ["boot/firmware/cmdline.txt", "boot/cmdline.txt"],
  ["boot/firmware/current/cmdline.txt", "boot/firmware/cmdline.txt"],
])("the kernel's command line is in %s, also beside %s", async (counts, former) => {
  const { commandLineFile } = await factsWith({ [counts]: "", [former]: "" });
  const faults = machineFaults({ ...fit, memoryCgroup: false, commandLineFile }, wanted, 1000);
  expect(faults).toEqual([expect.stringContaining(`the only line of ${counts},`)]);
});

test("a file system that is read-only after a disk error is refused", async () => {
  const { readOnly } = await factsWith({ mounts: "/dev/mmcblk0p2 / ext4 rw,emergency_ro 0 0\n" });
  expect(machineFaults({ ...fit, readOnly }, wanted, 1000)).toEqual([
    expect.stringContaining("nothing can be written to /, and its disk may be failing"),
  ]);
});

test("large memory pages cause a warning where pods run", async () => {
  const { pageBytes } = await factsWith({}, { getconf: "echo 16384" });
  const node = { ...fit, belongs: "a Kubernetes cluster" };
  expect(machineWarnings({ ...node, pageBytes }, "pi")).toEqual([
    expect.stringMatching(/^pi: .* 16 KB.*jemalloc.*kernel8.img/),
  ]);
  expect(machineWarnings(node, "pi")).toEqual([]);
  expect(machineWarnings({ ...fit, pageBytes }, "pi")).toEqual([]);
});
