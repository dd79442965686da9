import { shellScripts } from "#provider/shell-file";
import { podLogs } from "./facts";

/**
 * The module of cloud-init that rewrites /etc/hosts at each boot if `manage_etc_hosts` is set, as Raspberry Pi Imager and
 * Proxmox do. The host would then no longer find the cluster's API.
 */
const rewriter = "^ *- *update_etc_hosts";

/** Folders that must be writable where they exist, the outer ones first. */
const WRITTEN_FOLDERS = ["/", "/etc", "/var", "/var/lib", podLogs];

/**
 * Comments the module out, since user data take precedence over any `manage_etc_hosts` in a file. Its template must not
 * be a link to /etc/hosts: dpkg would delete both when somebody purges cloud-init.
 */
export const KEEP_HOSTS_FILE = `sed -i 's/${rewriter}/#&/' /etc/cloud/cloud.cfg`;

const script = shellScripts(__dirname, "kind.sh", {
  REWRITER: rewriter,
  WRITTEN_FOLDERS,
});
export const READ = script("read_machine");
export const NAME = script("set_hostname");
