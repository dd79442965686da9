import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { qemuArguments } from "../../lab/machine/qemu";
import { rootArguments } from "../../lab/machine/recipe";

const hardware = {
  architecture: "amd64",
  folder: "/m",
  disks: ["old"],
  onNetwork: "/join",
} as const;
const line = qemuArguments(hardware).join(" ");

test.each([
  [false, "-accel kvm"],
  [true, "-accel tcg"],
])("emulated: %s", (emulated, args) => {
  expect(qemuArguments({ ...hardware, emulated }).join(" ")).toContain(args);
});

test("the operating system is on the first disk, and the others are found by their serial numbers", () => {
  const drives = line.match(/file=\S+img|virtio-blk-pci\S*/g);
  expect(drives).toEqual([
    "file=/m/disk.img",
    "virtio-blk-pci,drive=system",
    "file=/m/old.img",
    "virtio-blk-pci,drive=old,serial=old",
  ]);
});

test("QEMU connects the machine with a script of valid syntax", () => {
  expect(line).toContain("-netdev tap,id=lan,script=/join,");
  execFileSync("sh", ["-n", "lab/machine/join-bridge.sh"]);
});

test("the image has Debian's kernel, and no host key of its own", () => {
  const args = rootArguments("/root-folder", "bookworm").join("\n");
  expect(args).toMatch(/^--include=.*,linux-image-amd64,/m);
  expect(args).toContain(`rm -f "$1"/etc/ssh/ssh_host_*`);
});
