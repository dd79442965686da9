import { createHash } from "node:crypto";
import { posix } from "node:path";

/**
 * What a plain Debian server has before Croft runs. Packages that Croft installs do not belong
 * here.
 */
export const PACKAGES = [
  "systemd",
  "systemd-sysv",
  "dbus",
  "udev",
  "openssh-server",
  "apt",
  "gnupg",
  "ca-certificates",
  "curl",
  "python3",
  "sudo",
  "iproute2",
  "iptables",
  "nftables",
  "iputils-ping",
  "procps",
  "kmod",
  "util-linux",
  "fdisk",
  "e2fsprogs",
  "hostname",
  "less",
] as const;

/**
 * What Croft installs on most hosts. A host that has all its packages runs no apt, which makes a
 * test's site quicker to create.
 */
export const PRELOADED_PACKAGES = [
  "borgbackup",
  "borgmatic",
  "chrony",
  "conntrack",
  "ebtables",
  "ethtool",
  "rsync",
  "runc",
  "socat",
  "wireguard-go",
  "wireguard-tools",
] as const;

/**
 * Units that have no use in a container, wait for hardware that it does not have, or would change
 * the workstation.
 */
const MASKED_UNITS = [
  "systemd-udevd.service",
  "systemd-udev-trigger.service",
  "systemd-modules-load.service",
  "systemd-remount-fs.service",
  // When it stops, it unregisters all binary formats of the kernel, which are the workstation's
  // too.
  "systemd-binfmt.service",
  "sys-kernel-config.mount",
  "sys-kernel-debug.mount",
  "sys-kernel-tracing.mount",
  "dev-hugepages.mount",
  "getty.target",
  "console-getty.service",
  "apt-daily.timer",
  "apt-daily-upgrade.timer",
] as const;

/** Debian's next release. No host runs it. */
export const TESTING = "forky";

/** Debian 12, 13 and the next. */
export type DebianRelease = "bookworm" | "trixie" | typeof TESTING;

/** @throws Error if CROFT_LAB_DEBIAN names another release */
export function hostRelease({
  CROFT_LAB_DEBIAN: name = "bookworm",
}: NodeJS.ProcessEnv): DebianRelease {
  if (name === "bookworm" || name === "trixie") return name;
  throw new Error(`CROFT_LAB_DEBIAN is "${name}"; write bookworm or trixie`);
}

/** Everything an image depends on. */
export interface ImageRecipe {
  readonly release: DebianRelease;
  readonly packages: readonly string[];
  /** Apt sources that name the workstation's mirror, in deb822 or one-line format. */
  readonly sources: string;
  /** The twin's own files, in the order of {@link FILES}. */
  readonly files: readonly string[];
}

/** Folder of the twin's own files on a host. */
export const TWIN_FOLDER = "/usr/local/lib/croft-twin";

/** Files of `lab/twin/image/` and their paths on a host. */
export const FILES = [
  { source: "init.sh", target: `${TWIN_FOLDER}/init`, mode: "755" },
  {
    source: "chrony.conf",
    target: "/usr/lib/systemd/system/chrony.service.d/twin.conf",
    mode: "644",
  },
  {
    source: "kubelet.conf",
    target: "/usr/lib/systemd/system/kubelet.service.d/twin.conf",
    mode: "644",
  },
  { source: "kubelet.yaml", target: `${TWIN_FOLDER}/kubelet.yaml`, mode: "644" },
  { source: "wireguard.conf", target: "/usr/lib/systemd/system.conf.d/twin.conf", mode: "644" },
] as const;

/**
 * mmdebstrap's arguments for a recipe.
 * @param folder folder with the sources of {@link FILES} @param tar path to write
 */
export function mmdebstrapArguments(recipe: ImageRecipe, folder: string, tar: string): string[] {
  const hooks = [
    // Hosts with a common host key could impersonate each other, so each gets its own before its
    // first start.
    `rm -f "$1"/etc/ssh/ssh_host_*`,
    `: > "$1/etc/machine-id"`,
    `: > "$1/etc/hostname"; : > "$1/etc/hosts"; rm -f "$1/etc/resolv.conf"; : > "$1/etc/resolv.conf"`,
    `chroot "$1" systemctl mask ${MASKED_UNITS.join(" ")}`,
    `chroot "$1" systemctl enable ssh.service`,
  ];
  return [
    "--variant=minbase",
    `--include=${recipe.packages.join(",")}`,
    ...hooks.map((hook) => `--customize-hook=${hook}`),
    ...FILES.flatMap(({ source, target, mode }) => [
      `--customize-hook=mkdir -p "$1${posix.dirname(target)}"`,
      `--customize-hook=upload "${posix.join(folder, source)}" ${target}`,
      `--customize-hook=chmod ${mode} "$1${target}"`,
    ]),
    recipe.release,
    tar,
    "-", // sources on standard input
  ];
}

/** The image's tag: twelve hex digits that change with anything in the recipe. */
export function recipeHash(recipe: ImageRecipe): string {
  const everything = JSON.stringify([recipe, mmdebstrapArguments(recipe, "image", "tar")]);
  return createHash("sha256").update(everything).digest("hex").slice(0, 12);
}

/**
 * Whether an apt source names a key file that a plain Debian lacks. Apt would refuse the source on
 * a host.
 */
const hasOwnKey = (source: string): boolean =>
  /signed-by[=:]\s*\/(?!\S*\/debian-archive-)/i.test(source);

/**
 * The paragraphs of deb822 apt sources for this Debian release, without comments: those whose
 * `Suites` name the release or one of its companions (`-updates`, `-security`). Sources with a key
 * of their own, which are other vendors', are left out.
 */
export function sourcesFor(release: string, deb822: readonly string[]): string {
  const kept = deb822
    .join("\n\n")
    .split("\n")
    .filter((line) => !line.startsWith("#"))
    .join("\n")
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.trim())
    .filter((paragraph) => {
      const suites = /^Suites:(.*)$/m.exec(paragraph)?.[1]?.trim().split(/\s+/) ?? [];
      const fits = suites.some((suite) => suite === release || suite.startsWith(`${release}-`));
      return fits && !hasOwnKey(paragraph);
    });
  return kept.length === 0 ? "" : `${kept.join("\n\n")}\n`;
}

/**
 * The same for one-line sources (`deb [options] URI suite component...`), which Debian's installer
 * writes. Its DVD is left out.
 */
export function oneLineSourcesFor(release: string, lines: readonly string[]): string {
  return lines
    .map((line) => line.trim())
    .filter((line) => {
      const fields = line.replace(/\[[^\]]*\]/, "").split(/\s+/);
      const suite = fields[2] ?? "";
      const fits = suite === release || suite.startsWith(`${release}-`);
      return fields[0] === "deb" && fits && !hasOwnKey(line) && !fields[1]?.startsWith("cdrom:");
    })
    .map((line) => `${line}\n`)
    .join("");
}

/**
 * Apt sources with the first mirror of a local list in place of that list, which the hosts do not
 * have. Debian's cloud images have such sources.
 * @param read the text of a file
 * @throws Error if a list names no mirror
 * @see apt-transport-mirror(1)
 */
export function withMirrorListsResolved(sources: string, read: (path: string) => string): string {
  return sources.replaceAll(/mirror\+file:(?:\/\/)?(\/\S+)/g, (_, path: string) => {
    const mirror = /^https?:\/\/\S+/m.exec(read(path))?.[0];
    if (mirror === undefined)
      throw new Error(`apt's mirror list ${path} has no HTTP URL; add that of a Debian mirror`);
    return mirror;
  });
}

/** Apt sources of either format without the release's companions (`-updates`, `-security`). */
export function withoutCompanions(release: string, sources: string): string {
  const separator = /^Suites:/m.test(sources) ? "\n\n" : "\n";
  const kept = sources
    .replaceAll(new RegExp(`[ \\t]+${release}-\\S+`, "g"), "")
    .trim()
    .split(separator)
    .filter((source) => source.split(/\s+/).includes(release));
  return `${kept.join(separator)}\n`;
}

/**
 * Arguments with which mmdebstrap's apt treats an expired list of packages as the workstation's apt
 * does. Signatures are checked either way. `--aptopt` would leave the setting in the image.
 *
 * @param dump what `apt-config dump Acquire::Check-Valid-Until` prints: nothing, unless the
 * workstation's owner has set it
 */
export function expiryHooks(dump: string): string[] {
  const setting = /^Acquire::Check-Valid-Until "\w+";$/im.exec(dump)?.[0];
  if (setting === undefined) return [];
  const file = '"$1/etc/apt/apt.conf.d/99workstation"';
  return [`--setup-hook=echo '${setting}' > ${file}`, `--customize-hook=rm ${file}`];
}
