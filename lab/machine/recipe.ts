import type { Architecture } from "../../inventory/site";
import { PACKAGES } from "../twin/recipe";

/** Debian 12, or Debian 13, which is built only for amd64. */
export type MachineRelease = "bookworm" | "trixie";

/** What a Debian with its own kernel has beside a container's packages. */
const packages = (architecture: Architecture) =>
  [...PACKAGES, `linux-image-${architecture}`, "lvm2"].join(",");

/**
 * Debian 13 also has what the installer or a cloud image adds, and what the lab's containers cannot
 * have.
 */
const STANDARD_PACKAGES = ["apparmor", "libpam-systemd", "systemd-resolved", "systemd-timesyncd"];

/**
 * What the initial RAM disk contains: just enough to mount the root folder. With all of Debian's
 * drivers, an emulated processor unpacks it for a minute.
 */
const DRIVERS = ["virtio_pci", "virtio_blk", "crc32c_generic", "ext4"];

/**
 * Shell commands that mmdebstrap runs before it installs the kernel; `$1` is the new root folder.
 */
const BEFORE_KERNEL = [
  `mkdir -p "$1/etc/initramfs-tools/conf.d" "$1/usr/share/initramfs-tools/modules.d"`,
  `echo MODULES=list >"$1/etc/initramfs-tools/conf.d/machine"`,
  `printf '%s\\n' ${DRIVERS.join(" ")} >"$1/usr/share/initramfs-tools/modules.d/machine"`,
];

/** The same for the finished folder. */
export const AFTER_PACKAGES = [
  // Each machine gets its own identity before its first start.
  `rm -f "$1"/etc/ssh/ssh_host_*; : >"$1/etc/machine-id"; rm -f "$1/etc/resolv.conf" "$1/etc/hostname"`,
  `echo '/dev/vda / ext4 defaults 0 1' >"$1/etc/fstab"`,
  `chroot "$1/" systemctl enable ssh.service systemd-networkd.service`,
  // They would hold apt's lock in the middle of a test.
  `chroot "$1/" systemctl mask apt-daily.timer apt-daily-upgrade.timer`,
];

/**
 * mmdebstrap's arguments for a Debian with its own kernel. It reads its sources from standard
 * input.
 * @param root folder to create
 */
export function rootArguments(root: string, release: MachineRelease): string[] {
  return [
    "--variant=minbase",
    `--include=${packages("amd64")}`,
    ...(release === "trixie" ? [`--include=${STANDARD_PACKAGES.join(",")}`] : []),
    ...BEFORE_KERNEL.map((hook) => `--essential-hook=${hook}`),
    ...AFTER_PACKAGES.map((hook) => `--customize-hook=${hook}`),
    "--format=directory",
    release,
    root,
    "-",
  ];
}

/**
 * The same for a foreign architecture: the packages are only unpacked, and stay in apt's cache to
 * be installed on the machine itself (`configure.sh`). busybox is for its initial RAM disk.
 */
export function unpackedArguments(root: string, architecture: Architecture): string[] {
  return [
    "--variant=extract",
    `--architectures=${architecture}`,
    "--include=?essential",
    `--include=${packages(architecture)},busybox-static`,
    "--skip=cleanup/apt/cache",
    "--format=directory",
    "bookworm",
    root,
    "-",
  ];
}
