import { quote, shellScripts } from "#provider/shell-file";
import { bucketConstants, copyScriptPath, copyUnit } from "./live/bucket";
import { stateSeries, unit } from "./live/places";
import type { CopyPlan } from "./plan-copy";

const script = shellScripts(__dirname, "copy.sh", {
  ...bucketConstants,
  STATE_SERIES: stateSeries,
  // The time between two checks of a repository, and so the least time for which each copy stays complete.
  KEPT_DAYS: 30,
  LOCK_SECONDS: 6 * 60 * 60,
});

/** The script that the unit runs. */
export function renderCopyScript({ folder, sources }: CopyPlan): string {
  const names = (some: typeof sources) => some.map(({ name }) => name).join(" ");
  const offline = names(sources.filter(({ state }) => state === "offline"));
  const vars = Object.entries({ folder, hosts: names(sources), offline });
  return [
    ...vars.map(([name, value]) => `${name}=${quote(value)}`),
    script('copy_backups "$@"'),
  ].join("\n");
}

export const copyUnitText = `[Unit]
Description=Copy of the backups to the bucket
Wants=network-online.target
After=network-online.target ${unit}

[Service]
Type=oneshot
Nice=19
CPUSchedulingPolicy=batch
IOSchedulingClass=idle
ExecStart=/bin/sh ${copyScriptPath}
`;

/** The last backup begins at 05:00. A host that was off catches up at boot. */
export const copyTimerText = `[Unit]
Description=Daily copy of the backups to the bucket

[Timer]
OnCalendar=*-*-* 06:00
Persistent=yes
Unit=${copyUnit}

[Install]
WantedBy=timers.target
`;
