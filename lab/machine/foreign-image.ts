import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import type { Architecture } from "../../inventory/site";
import { packageRoot } from "../paths";
import { run } from "../twin/run";
import { QemuProcess } from "./qemu-process";
import { AFTER_PACKAGES, unpackedArguments } from "./recipe";

/** Room for the packages and what they unpack to. */
const SIZE = "3G";

/** Emulated, installing some 150 packages takes ten minutes on an idle workstation. */
const INSTALL_SECONDS = 3600;

const own = (name: string) => join(packageRoot(), "lab", "machine", name);

/**
 * Builds `disk.img`, `vmlinuz` and `initrd` for a machine with another architecture than the
 * workstation's.
 * @param sources for apt
 * @throws Error with the end of the machine's console if its packages could not be installed
 */
export async function makeForeignImage(
  folder: string,
  architecture: Architecture,
  sources: string,
): Promise<void> {
  const root = join(folder, "root");
  mkdirSync(root);
  const args = unpackedArguments(root, architecture);
  await run("mmdebstrap", args, { input: sources, timeoutSeconds: 1800 });
  const boot = join(root, "boot");
  const kernel = readdirSync(boot).find((name) => name.startsWith("vmlinuz-"))!;
  renameSync(join(boot, kernel), join(folder, "vmlinuz"));
  await packInitrd(root, join(folder, "initrd"));

  cpSync(own("configure.sh"), join(root, "configure"));
  chmodSync(join(root, "configure"), 0o755);
  writeFileSync(join(root, "after-packages"), `${AFTER_PACKAGES.join("\n")}\n`);
  const disk = join(folder, "disk.img");
  await run("mke2fs", ["-q", "-t", "ext4", "-d", root, disk, SIZE], { timeoutSeconds: 600 });
  rmSync(root, { recursive: true });

  const qemu = new QemuProcess({
    folder,
    architecture,
    disks: [],
    kernelArgs: ["init=/configure", "panic=-1"],
  });
  const ended = await qemu.end(INSTALL_SECONDS);
  const statArgs = ["-R", "stat /configured", disk];
  const { stdout } = await run("debugfs", statArgs, { timeoutSeconds: 60, allowFailure: true });
  if (!ended || !stdout.includes("Inode:"))
    throw new Error(`the machine's packages were not installed\n${qemu.lastLogLines()}`);
  for (const log of ["qemu.log", "console.log"]) rmSync(join(folder, log));
}

/** Packs a minimal initramfs. @see kernel.org, "Ramfs, rootfs and initramfs" */
async function packInitrd(root: string, initrd: string): Promise<void> {
  const files = `${initrd}.d`;
  for (const name of ["bin", "dev", "modules", "proc", "root"])
    mkdirSync(join(files, name), { recursive: true });
  cpSync(own("init.sh"), join(files, "init"));
  cpSync(join(root, "bin", "busybox"), join(files, "bin", "busybox"));
  const modules = join(root, existsSync(join(root, "usr/lib/modules")) ? "usr/lib" : "lib");
  const copy = [
    `find "$1" -name '*.ko' | grep -E '/(virtio_(pci.*|blk)|crc16|crc32c_generic|libcrc32c|mbcache|jbd2|ext4)\\.ko$' |`,
    `xargs cp -t "$2/modules" && chmod 755 "$2/init" &&`,
    `cd "$2" && find . | cpio --create --format=newc --quiet | gzip -1 >"$3"`,
  ].join(" ");
  await run("sh", ["-c", copy, "sh", modules, files, initrd], { timeoutSeconds: 120 });
  rmSync(files, { recursive: true });
}
