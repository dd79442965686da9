import { bracketed } from "#provider/text";
import type { CephCommand } from "./commands";

/** A client's ceph.conf: which cluster, and where. @param monitors their addresses in the mesh */
export function renderConfiguration(fsid: string, monitors: readonly string[]): string {
  return `[global]\nfsid = ${fsid}\nmon_host = ${monitors.map(bracketed).join(",")}\n`;
}

/** @param entity "client.home", "osd.1" @param key in Ceph's own format, a secret */
export function renderKeyring(entity: string, key: string): string {
  return `[${entity}]\n\tkey = ${key}\n`;
}

/**
 * A keyring with capabilities, as `ceph auth import` takes it. @param entity "client.home", "osd.1"
 */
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
 * The files of that mount, by the names of their shell variables. Only control planes have the last
 * one.
 */
export function clientPaths(filesystem: string) {
  const folder = `/etc/croft/ceph/${filesystem}`;
  return {
    conf: `${folder}/ceph.conf`,
    keyring: `${folder}/keyring`,
    table: `${folder}/fstab`,
    fencing_keyring: `${folder}/fencing.keyring`,
  };
}
