import { createHash } from "node:crypto";
import { accessSync, constants } from "node:fs";
import type { Architecture } from "../../inventory/site";

/** What a machine is started with. */
export interface Hardware {
  readonly architecture: Architecture;
  /**
   * Folder with `vmlinuz`, `initrd`, `disk.img`, and `SERIAL.img` for each other disk. The console
   * writes to `console.log`.
   */
  readonly folder: string;
  /** Serial numbers of more disks: the machine has each as /dev/disk/by-id/virtio-SERIAL. */
  readonly disks: readonly string[];
  /** @default 2048 */
  readonly memoryMiB?: number;
  /** @default that of its architecture */
  readonly cpus?: number;
  /**
   * How many times slower all its clocks run, which lengthens every timeout on it, and makes
   * periodic work rarer. Such a machine is always emulated.
   */
  readonly slowdown?: number;
  /** Additional kernel parameters. */
  readonly kernelArgs?: readonly string[];
  /** Emulate the processor even if KVM is available. */
  readonly emulated?: boolean;
  /**
   * Script that QEMU calls with the name of the machine's new network device.
   * @default absent: the machine has no network, and QEMU exits when it reboots
   */
  readonly onNetwork?: string;
}

interface Processor {
  /** QEMU's binary, and the Debian package that contains it. */
  readonly binary: readonly [name: string, packageName: string];
  readonly options: readonly string[];
  readonly cpus: number;
  readonly console: string;
}

export const processors: Readonly<Record<Architecture, Processor>> = {
  // Later processors have AVX and fast string instructions, which programs prefer and QEMU emulates
  // slowly.
  amd64: {
    binary: ["qemu-system-x86_64", "qemu-system-x86"],
    options: ["-machine", "q35", "-cpu", "Westmere"],
    cpus: 2,
    console: "ttyS0",
  },
  // A Raspberry Pi 4's processor, which is emulated faster than later ones. One core, since QEMU
  // stops all of them for each TLB flush, and on a busy workstation each then waits until the
  // others have been scheduled.
  arm64: {
    binary: ["qemu-system-aarch64", "qemu-system-arm"],
    options: ["-machine", "virt", "-cpu", "cortex-a72"],
    cpus: 1,
    console: "ttyAMA0",
  },
};

/**
 * Parameters for the kernel and for systemd. Under emulation, mitigations for CPU vulnerabilities
 * only slow the kernel down, and services may take minutes to start.
 */
const KERNEL_ARGS = [
  "root=/dev/vda",
  "rw",
  "net.ifnames=0",
  "mitigations=off",
  // At a random address, an arm64 kernel changes its page tables with every system call, even
  // without mitigations.
  "nokaslr",
  // The kernel distrusts an emulated time stamp counter, and each reading of another clock is a
  // system call and an I/O access.
  "tsc=reliable",
  // QEMU reuses more of the code that it has translated if programs are always at the same address.
  "norandmaps",
  "init_on_alloc=0",
  "cryptomgr.notests",
  "systemd.default_timeout_start_sec=900",
];

/** Whether KVM can run such a machine, as far as the workstation's kernel reports. */
export function supportsKvm(architecture: Architecture): boolean {
  if (architecture !== "amd64" || process.arch !== "x64") return false;
  try {
    accessSync("/dev/kvm", constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * A MAC address in QEMU's range. By default all machines have the same one, and could not talk to
 * each other.
 */
function macOf(folder: string): string {
  const digits = createHash("sha256").update(folder).digest("hex").slice(0, 6);
  return `52:54:00:${digits.match(/../g)!.join(":")}`;
}

/** QEMU's arguments for a machine. @see qemu-system(1) */
export function qemuArguments({
  architecture,
  folder,
  disks,
  memoryMiB = 2048,
  cpus = processors[architecture].cpus,
  kernelArgs = [],
  slowdown,
  emulated = slowdown !== undefined || !supportsKvm(architecture),
  onNetwork,
}: Hardware): string[] {
  const { options, console } = processors[architecture];
  // A comma separates options, and two stand for one in a value.
  const path = (file: string) => file.replaceAll(",", ",,");
  // The disks are thrown away, so their writes need not be flushed.
  const drive = (name: string) =>
    `file=${path(`${folder}/${name}.img`)},format=raw,if=none,cache=unsafe`;
  // Without a network boot ROM, which only some of QEMU's packages ship.
  const card = `virtio-net-pci,netdev=lan,romfile=,mac=${macOf(folder)}`;
  return [
    ...options,
    ...["-smp", String(cpus)],
    ...["-accel", emulated ? "tcg,thread=multi,tb-size=512" : "kvm"],
    ...["-m", String(memoryMiB), "-display", "none", "-monitor", "none"],
    ...["-serial", `file:${folder}/console.log`],
    ...["-kernel", `${folder}/vmlinuz`, "-initrd", `${folder}/initrd`],
    ...["-append", [`console=${console}`, ...KERNEL_ARGS, ...kernelArgs].join(" ")],
    ...["-drive", `${drive("disk")},id=system`, "-device", "virtio-blk-pci,drive=system"],
    ...disks.flatMap((serial) => [
      ...["-drive", `${drive(serial)},id=${serial}`],
      ...["-device", `virtio-blk-pci,drive=${serial},serial=${serial}`],
    ]),
    ...(onNetwork === undefined
      ? ["-nic", "none", "-no-reboot"]
      : ["-netdev", `tap,id=lan,script=${path(onNetwork)},downscript=no`, "-device", card]),
  ];
}
