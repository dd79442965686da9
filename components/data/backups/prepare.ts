import type { PreparationOf } from "../../layer";
import { backupServers } from "./plan";
import { planCopy } from "./plan-copy";

/**
 * `borg serve` keeps its lock until sshd notices that the client has lost power. Linux's defaults take over two hours for that, and
 * these six minutes, which is less than Borg waits for a lock. @see tcp(7)
 */
const keepalive = { "net.ipv4.tcp_keepalive_time": "90", "net.ipv4.tcp_keepalive_intvl": "30" };

/** The backup server needs Borg as well, and backs itself up. */
export const prepareBackups: PreparationOf = (site, host) => {
  if (site.backups === undefined) return {};
  const copies = planCopy(site)?.host.name === host.name;
  const { to, releases = [] } = site.backups;
  // It unpacks the backups that a lost control plane has made, and sends them to the nodes.
  const restores = releases.length > 0 && "folder" in to && to.host === host.name;
  const hasClients =
    "folder" in to &&
    backupServers(site, to).includes(host) &&
    backupServers(site, to).length < site.hosts.length;
  return {
    ...(hasClients && { parameters: keepalive }),
    packages: [
      "borgbackup",
      "borgmatic",
      ...(copies ? ["rclone"] : []),
      ...(restores ? ["rsync"] : []),
    ],
  };
};
