/** What works now and breaks at the next boot. */
import { posix } from "node:path";
import type { Site } from "#inventory/site";
import { rows, words } from "#provider/text";
import type { Hazard, Seen } from "./hazard";

/** Disks that the boot waits for in vain. */
export function goneDisks({ host, facts }: Seen): Hazard[] {
  return fstabOf(facts)
    .filter(({ source, need }) => need === "required" && isGone(source, facts))
    .map(({ source, place }) => ({
      subject: host.name,
      problem: `/etc/fstab requires ${source} for ${place}, which is gone: the next boot ends in an emergency shell`,
      advice: "connect the disk, remove its line, or add nofail to the line's options",
    }));
}

/**
 * The kernel hands out letters in the order in which disks answer. A single disk always gets the
 * same.
 */
export function letteredDisks({ host, facts }: Seen): Hazard[] {
  const disks = new Set(words(facts["devices"]).filter((path) => /^\/dev\/sd[a-z]$/.test(path)));
  if (disks.size < 2) return [];
  return fstabOf(facts)
    .filter(({ source }) => /^\/dev\/sd[a-z]\d*$/.test(source) && !isGone(source, facts))
    .filter(({ need }) => need !== "never")
    .map(({ source, place }) => ({
      subject: host.name,
      problem: `/etc/fstab mounts ${source} at ${place}, and the next boot may give that name to another disk`,
      advice: `write UUID= in its place, followed by what \`blkid -o value -s UUID ${source}\` prints`,
    }));
}

const DATA_FOLDERS = ["ceph", "containerd", "croft", "etcd", "kubelet", "prometheus"].map(
  (name) => `/var/lib/${name}`,
);

/** Only where a server keeps data: a stick in /mnt is meant to go away. */
export function mountsByHand({ host, facts }: Seen, { nfs, backups }: Site): Hazard[] {
  const to = backups?.to;
  const folders = [
    ...DATA_FOLDERS,
    ...(nfs?.host === host.name ? [nfs.directory] : []),
    ...(to !== undefined && "folder" in to && to.host === host.name ? [to.folder] : []),
  ];
  const atBoot = [
    ...fstabOf(facts).map(({ place }) => place),
    ...rows(facts["mount_units"]).map((row) => placeOf(row.slice("Where=".length))),
  ];
  const within = (path: string, folder: string) => `${path}/`.startsWith(`${folder}/`);
  return [...new Set(rows(facts["mounted"]).map(placeOf))]
    .filter((place) => within(place, "/srv") || folders.some((folder) => within(folder, place)))
    .filter((place) => !atBoot.includes(place))
    .map((place) => ({
      subject: host.name,
      problem: `the disk at ${place} is not in /etc/fstab: after the next boot its files are missing, and new ones fill the disk below`,
      advice:
        "give it a line there, with the UUID that `lsblk -f` shows, and with noauto if a script of yours mounts it",
    }));
}

/** Boot loaders take the newest kernel. A host on which no kernel has an initrd needs none. */
export function noInitrd({ host, facts }: Seen): Hazard[] {
  const versions = (prefix: string) =>
    words(facts["images"])
      .filter((name) => name.startsWith(prefix) && !/\.(old|bak|sig|dpkg-\w+)$/.test(name))
      .map((name) => name.slice(prefix.length));
  const newest = versions("vmlinuz-")
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .at(-1);
  const initrds = versions("initrd.img-");
  if (newest === undefined || initrds.length === 0 || initrds.includes(newest)) return [];
  return [
    {
      subject: host.name,
      problem: `its newest kernel, ${newest}, has no initrd: the next boot may not find its disk`,
      advice: `make room in /boot if it is full, and run \`apt-get install --reinstall linux-image-${newest}\``,
    },
  ];
}

/** Of a Raspberry Pi. A file that names no root is the note that it has moved. */
export function brokenCommandLine({ host, facts }: Seen): Hazard[] {
  const { cmdline_file: file, cmdline = "" } = facts;
  const lines = rows(cmdline).filter((line) => !/^\s*(#|$)/.test(line));
  const root = words(lines.join(" "))
    .filter((word) => word.startsWith("root="))
    .at(-1)
    ?.slice("root=".length);
  if (root === undefined) return [];
  const found: Hazard[] = [];
  if (lines.length > 1) {
    found.push({
      subject: host.name,
      problem: `${file} has ${lines.length} lines, and a boot reads only the first`,
      advice: "join them into one, with blanks between them",
    });
  }
  if (TAG.test(root) && isGone(root, facts)) {
    found.push({
      subject: host.name,
      problem: `${file} has root=${root}, which is gone: the next boot does not find its system`,
      advice: "write root=PARTUUID= there, followed by what `findmnt -no PARTUUID /` prints",
    });
  }
  return found;
}

/** Without the root filesystem, which the boot loader names. */
function fstabOf(facts: Seen["facts"]) {
  return rows(facts["fstab"])
    .map((row) => {
      const [source = "", place = "", need] = row.split(" ");
      return { source, place: placeOf(place), need };
    })
    .filter(({ place }) => place !== "/");
}

const TAG = /^((?:PART)?(?:UUID|LABEL))=["']?(.*?)["']?$/;

/**
 * Whether it names a device that is not there. Like systemd, this goes by udev's links, which write
 * a blank as `\x20`.
 */
function isGone(source: string, facts: Seen["facts"]): boolean {
  const devices = words(facts["devices"]);
  const [, tag, value] = TAG.exec(unescaped(source)) ?? [];
  if (tag === undefined) return source.startsWith("/dev/") && !devices.includes(source);
  return !devices.map(unescaped).includes(`/dev/disk/by-${tag.toLowerCase()}/${value}`);
}

function placeOf(text: string): string {
  return posix.resolve("/", unescaped(text.trim()));
}

function unescaped(text: string): string {
  return text.replace(/\\([0-7]{3}|x[\da-f]{2})/g, (_, code: string) =>
    String.fromCharCode(Number(code.startsWith("x") ? `0${code}` : `0o${code}`)),
  );
}
