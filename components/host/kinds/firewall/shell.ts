import { shellScripts } from "#provider/shell-file";

/** Croft's own table. */
export const table = "inet croft";

/**
 * Input for `nft -f`, which applies it atomically. The first line creates the table, since `delete`
 * fails without one.
 */
export function renderFile(rules: string): string {
  return `table ${table}\ndelete table ${table}\ntable ${table} {\n${rules}}\n`;
}

export const unit = "croft-firewall.service";
export const file = "/etc/croft/firewall.nft";

/**
 * Starts before any address is up. New rules are loaded by a reload, which is atomic; a restart
 * would first remove the table.
 */
export const unitText = `[Unit]
Description=Croft: who may call this host from outside the mesh
DefaultDependencies=no
Wants=network-pre.target
Before=network-pre.target shutdown.target
After=local-fs.target nftables.service
Conflicts=shutdown.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f ${file}
ExecReload=/usr/sbin/nft -f ${file}
ExecStop=-/usr/sbin/nft delete table ${table}

[Install]
WantedBy=sysinit.target
`;

const script = shellScripts(__dirname, "kind.sh", {
  FIREWALL_UNIT: unit,
  FIREWALL_FILE: file,
  FIREWALL_TABLE: table,
});
export const READ = script("read_firewall");
export const APPLY = script("apply_firewall");
export const REMOVE = script("remove_firewall");
