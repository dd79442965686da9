import { bracketed } from "../../../provider/text";
import type { CephCommand } from "./commands";

/** A client's ceph.conf: which cluster, and where. @param monitors their addresses in the mesh */
export function renderConfiguration(fsid: string, monitors: readonly string[]): string {
  return `[global]\nfsid = ${fsid}\nmon_host = ${monitors.map(bracketed).join(",")}\n`;
}

/** @param entity "client.home", "osd.1" @param key in Ceph's own format, a secret */
export function renderKeyring(entity: string, key: string): string {
  return `[${entity}]\n\tkey = ${key}\n`;
}

/** A keyring with capabilities, as `ceph auth import` takes it. @param entity "client.home", "osd.1" */
export function renderGrant(
  entity: string,
  key: string,
  caps: Readonly<Record<string, string>>,
): string {
  const lines = Object.entries(caps)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([daemon, may]) => `\tcaps ${daemon} = "${may}"\n`);
  return renderKeyring(entity, key) + lines.join("");
}

/** Creates the entity, or replaces its key and capabilities if it exists. */
export function grantCommand(...grant: Parameters<typeof renderGrant>): CephCommand {
  return { to: "mon", command: { prefix: "auth import" }, input: renderGrant(...grant) };
}

/** The unit that mounts a CephFS on a managed host. */
export const mountUnit = (filesystem: string): string => `croft-cephfs-${filesystem}.service`;

/**
 * A write with O_DIRECT, as by MariaDB, bypasses ceph-fuse's object cache and leaves the old bytes in it. Other readers on that
 * machine, such as a backup, then get these. docs/benchmarks.md has the cost of disabling the cache, and the settings that
 * do not help.
 */
export const noObjectCache = {
  /** For managed hosts, where the command line then shows what a running mount uses. */
  argument: "--client_oc=false",
  section: "[client]\nclient_oc = false\n",
};
