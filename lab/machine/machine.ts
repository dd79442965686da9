import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Architecture } from "../../inventory/site";
import type { StackPaths } from "../paths";
import type { Progress } from "../progress";
import { ensureWorkstation } from "../toolchain/workstation";
import { ensureHostKey, ensureWorkstationKey, writeKnownHosts } from "../twin/keys";
import type { TwinNetwork } from "../twin/plan";
import { hostResolver } from "../twin/resolver";
import { run, type RunResult } from "../twin/run";
import { sshArguments } from "../twin/ssh";
import { ensureMachineImage } from "./image";
import { type Hardware, processors, supportsKvm } from "./qemu";
import { QemuProcess } from "./qemu-process";
import type { MachineRelease } from "./recipe";

/** A machine to start on a lab's network. */
export interface MachineFacts extends Pick<Hardware, "memoryMiB" | "cpus" | "slowdown"> {
  readonly name: string;
  readonly architecture: Architecture;
  /** @default "bookworm" */
  readonly release?: MachineRelease;
  /** The size of the system disk. @default 16, which the README asks for */
  readonly diskGiB?: number;
  /**
   * Files and folders of the workstation by their paths on the machine. Copying them after the boot
   * would take far longer.
   */
  readonly copies?: Readonly<Record<string, string>>;
  readonly network: TwinNetwork;
  /** An unused address in this network. */
  readonly address: string;
  /** Serial numbers of empty disks: it has each as /dev/disk/by-id/virtio-SERIAL. */
  readonly disks: readonly string[];
}

/**
 * Emulated, a boot takes minutes beside a busy lab, as do some packages, and two machines take
 * twice as long.
 */
const BOOT_SECONDS = 1800;
const COMMAND_SECONDS = 1800;

/** A virtual machine with Debian and a kernel of its own, beside the containers of a lab. */
export class VirtualMachine {
  private constructor(
    readonly facts: MachineFacts,
    /** "ssh-ed25519 AAAA..." */
    readonly hostKey: string,
    private readonly paths: StackPaths,
    private readonly qemu: QemuProcess,
  ) {}

  /**
   * Starts a new machine and waits until it answers on SSH.
   * @param stack paths of the lab's stack, whose key the machine accepts
   * @throws Error with the end of its console if it does not answer
   */
  static async start(
    facts: MachineFacts,
    stack: StackPaths,
    progress: Progress,
  ): Promise<VirtualMachine> {
    const {
      name,
      architecture,
      address,
      network,
      disks,
      release = "bookworm",
      diskGiB = 16,
    } = facts;
    await ensureWorkstation(progress, [
      processors[architecture].binary,
      ["cpio", "cpio"],
      ["faketime", "faketime"],
    ]);
    const image = await ensureMachineImage(architecture, release, progress);
    const folder = join(stack.folder, name);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    await run("cp", ["--recursive", "--sparse=always", `${image}/.`, folder]);
    const drives = ["disk", ...disks].map((drive) => join(folder, `${drive}.img`));
    await run("truncate", ["--size=8G", ...drives]);
    // An image that installed its own packages was never unmounted, and a resize with a pending
    // journal corrupts it.
    await run("e2fsck", ["-p", drives[0]!]);
    await run("resize2fs", ["-f", drives[0]!, `${diskGiB}G`]);
    // Separate files: the lab rewrites its known_hosts, which lists only its containers.
    const paths = { ...stack, hostKeys: folder, knownHosts: join(folder, "known_hosts") };
    const { publicKey } = await ensureHostKey(paths, facts);
    writeKnownHosts(paths, [facts]);
    await identify(facts, paths, folder);
    progress(`machine: starting ${name} (${address})`);
    const qemu = await startQemu({ ...facts, folder }, network.bridge, progress);
    const machine = new VirtualMachine(facts, publicKey, paths, qemu);
    await machine.up("");
    return machine;
  }

  /** The moment from which its `slowdown` counts. */
  get startedAt(): number {
    return this.qemu.startedAt;
  }

  /** The arguments of ssh. Of several values of an option, it takes the first. */
  get login(): readonly string[] {
    return ["-o", "ConnectTimeout=60", ...sshArguments(this.paths, this.facts)];
  }

  /** Runs a shell script as root. @returns its output @throws Error if it fails */
  async sh(text: string, timeoutSeconds = COMMAND_SECONDS): Promise<string> {
    return (await this.ssh(text, false, timeoutSeconds)).stdout.trim();
  }

  /** Restarts the operating system, and waits until it has started. */
  async reboot(): Promise<void> {
    const before = await this.sh(`cat ${BOOT_ID}`);
    // The connection may close before the command returns.
    await this.ssh("systemctl reboot", true);
    await this.up(before);
  }

  /** Kills the machine and removes its disk. */
  async remove(): Promise<void> {
    await this.qemu.kill();
    rmSync(this.paths.hostKeys, { recursive: true, force: true });
  }

  private ssh(text: string, allowFailure: boolean, timeoutSeconds = 300): Promise<RunResult> {
    return run("ssh", [...this.login, text], { allowFailure, timeoutSeconds });
  }

  /** Waits until the system has started. @param before id of the previous boot */
  private async up(before: string): Promise<void> {
    const deadline = Date.now() + BOOT_SECONDS * 1000;
    while (this.qemu.running && Date.now() < deadline) {
      const probe = `systemctl is-system-running --wait >/dev/null; cat ${BOOT_ID}`;
      const { code, stdout } = await this.ssh(probe, true);
      if (code === 0 && stdout.trim() !== before) return;
      await sleep(1000);
    }
    const log = this.qemu.lastLogLines();
    await this.qemu.kill();
    throw new Error(`${this.facts.name} did not start within ${BOOT_SECONDS} s\n${log}`);
  }
}

/** On a workstation that is itself a virtual machine, KVM may accept a kernel and never run it. */
async function startQemu(
  hardware: Omit<Hardware, "onNetwork">,
  bridge: string,
  progress: Progress,
): Promise<QemuProcess> {
  const qemu = new QemuProcess(hardware, bridge);
  if (!supportsKvm(hardware.architecture) || (await qemu.boots(60))) return qemu;
  await qemu.kill();
  progress("machine: KVM does not run its kernel here, so it is emulated");
  return new QemuProcess({ ...hardware, emulated: true }, bridge);
}

const BOOT_ID = "/proc/sys/kernel/random/boot_id";

/** Writes to a new machine's disk what distinguishes it from others. */
async function identify(facts: MachineFacts, paths: StackPaths, folder: string): Promise<void> {
  const { name, address, network, copies = {} } = facts;
  const files = join(folder, "identity");
  const put = (path: string, content: string, mode = 0o644) => {
    mkdirSync(dirname(join(files, path)), { recursive: true });
    writeFileSync(join(files, path), content, { mode });
  };
  const lan = `[Match]\nName=eth0\n\n[Network]\nAddress=${address}/24\nGateway=${network.gateway}\n`;
  put("/etc/hostname", `${name}\n`);
  put("/etc/hosts", `127.0.0.1\tlocalhost\n127.0.1.1\t${name}\n`);
  put("/etc/resolv.conf", hostResolver());
  put("/etc/systemd/network/lan.network", lan);
  put("/etc/ssh/ssh_host_ed25519_key", readFileSync(join(paths.hostKeys, name), "utf8"), 0o600);
  put("/root/.ssh/authorized_keys", `${(await ensureWorkstationKey(paths)).publicKey}\n`);
  // The mount disappears with its namespace, even if this is interrupted.
  const copy = `set -e; mount -o loop "$1" /mnt; cp -r "$2/." /mnt; shift 2
    while [ $# -gt 0 ]; do mkdir -p "$(dirname "/mnt$1")"; cp -aHT "$2" "/mnt$1"; shift 2; done
    umount /mnt`;
  const args = [join(folder, "disk.img"), files, ...Object.entries(copies).flat()];
  await run("unshare", ["--mount", "sh", "-c", copy, "sh", ...args], { timeoutSeconds: 900 });
}
