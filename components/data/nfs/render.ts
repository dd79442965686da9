import { bracketed } from "#provider/text";
import { meshInterfaces } from "../../mesh/live/names";
import type { NfsPlan } from "./plan";

export const exportsFile = "/etc/exports.d/croft.exports";

/**
 * Root of a node stays root: dynamically provisioned volumes belong to the user that their pods run
 * as. Nobody outside the mesh has one of these addresses.
 *
 * @see exports(5)
 */
export function renderExports({ directory, clients }: NfsPlan): string {
  // A directory without clients would be exported to everybody.
  if (clients.length === 0) return `# No other host needs ${directory}.\n`;
  const options = "rw,no_subtree_check,no_root_squash";
  const shared = clients.map(({ meshAddress }) => `${meshAddress}(${options})`);
  return `${[directory, ...shared].join(" ")}\n`;
}

/**
 * Creates the directory first, which the package's own unit does not: the directory may be new, and
 * exporting it would fail.
 */
export function renderServerDropIn({ directory }: NfsPlan): string {
  return [
    "[Service]",
    "ExecStartPre=",
    `ExecStartPre=/usr/bin/mkdir -p ${directory}`,
    // It fails for any stale line of the owner's in /etc/exports, and still exports the rest.
    "ExecStartPre=-/usr/sbin/exportfs -r",
    "",
  ].join("\n");
}

/**
 * A unit's name for a path. Of the characters that a mount point may have, only these have another
 * form in it.
 * @see systemd-escape(1), --path
 */
export function unitOf(mountPoint: string, suffix: "mount" | "automount"): string {
  const name = mountPoint.slice(1).replaceAll("-", "\\x2d").replaceAll("/", "-");
  return `${name.replace(/^\./, "\\x2e")}.${suffix}`;
}

/**
 * Mounts the directory when a process first accesses it. While the server is unavailable, also at
 * boot, that process waits, and nothing else does.
 */
export function renderAutomount({ mountPoint }: NfsPlan): string {
  return [
    "[Unit]",
    `Description=Shared directory at ${mountPoint}, on demand`,
    "",
    "[Automount]",
    `Where=${mountPoint}`,
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    "",
  ].join("\n");
}

/** The directory as `mount` names it. */
export function renderRemote({ source, directory }: NfsPlan): string {
  return `${bracketed(source.address)}:${directory}`;
}

/**
 * Processes wait for a server that restarts (`hard`), and lose nothing. A host that shuts down
 * while the server is unavailable does not wait for it. The order makes it unmount before the mesh
 * goes down.
 *
 * After five quick failures, such as refusals by a server that has not exported the directory yet,
 * systemd would stop the automount too. Processes would then write into the empty directory beneath
 * it.
 *
 * @see nfs(5), systemd.mount(5)
 */
export function renderMount(plan: NfsPlan): string {
  const { source, server, directory, mountPoint } = plan;
  return [
    "[Unit]",
    `Description=Directory ${directory} of ${source.name}`,
    `After=network-online.target wg-quick@${meshInterfaces.wireguard}.service`,
    "Wants=network-online.target",
    "StartLimitIntervalSec=0",
    "",
    "[Mount]",
    `What=${renderRemote(plan)}`,
    `Where=${mountPoint}`,
    // A NAS may lack version 4. As "nfs", the mount uses the newest that it has, down to 3.
    `Type=${server === undefined ? "nfs" : "nfs4"}`,
    "Options=hard,noatime,_netdev",
    "LazyUnmount=yes",
    "ForceUnmount=yes",
    "TimeoutSec=90",
    "",
  ].join("\n");
}

/**
 * On the server itself. Over the network, it could run out of the memory that it needs to write. It
 * must not be ordered after nfs-server.service, which waits for all local mounts: systemd would
 * break that cycle at boot by not starting the server.
 */
export function renderBind({ directory, mountPoint }: NfsPlan): string {
  return [
    "[Unit]",
    `Description=Directory ${directory}`,
    "",
    "[Mount]",
    `What=${directory}`,
    `Where=${mountPoint}`,
    "Type=none",
    "Options=bind",
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    "",
  ].join("\n");
}
