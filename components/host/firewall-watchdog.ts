import { table, unit } from "./kinds/firewall/shell";

export const watchdogUnit = "croft-firewall-watchdog.service";

/**
 * Loads the firewall again after `nft flush ruleset`, which every start, reload and stop of nftables.service runs. A firewall
 * whose unit was stopped stays off.
 *
 * @param ruleUnits those whose rules are then gone too
 */
export function renderWatchdog(ruleUnits: readonly string[]): string {
  const repair = [
    `systemctl --quiet is-active ${unit}`,
    `systemctl reload ${unit}`,
    ...ruleUnits.map((other) => `systemctl --no-block try-restart ${other}`),
  ].join(" && ");
  return `[Unit]
Description=Croft: restores the firewall after its rules were flushed
After=${unit}

[Service]
ExecStart=/bin/sh -c 'while sleep 3; do nft list table ${table} >/dev/null 2>&1 || { ${repair}; }; done'
Restart=always

[Install]
WantedBy=multi-user.target
`;
}
