import { spread } from "./figures";

/** All times are seconds. */
export interface Figures {
  /** How many files there are, of 10 kB each, and how many of them change between two backups. */
  readonly files: number;
  readonly changed: number;
  /** Croft's first backup, of all files. */
  readonly first: number;
  /** Later backups, by tool. */
  readonly nightly: { readonly croft: readonly number[]; readonly borg: readonly number[] };
  /** The command that restores the cluster, and the `up` with which the other control planes join it. */
  readonly cluster: { readonly restore: number; readonly up: number };
}

/** The report on backups. */
export function renderBackups(machine: string, figures: Figures): string {
  const { files, changed, first, nightly, cluster } = figures;
  const size = Math.round(files / 100);
  return `Measured by \`npm run bench -- backups\` on ${machine}.

A host of the lab has ${files} files with ${size} MB besides \`/etc\`, and ${changed} of them change before each backup. Croft and
\`borg create\` by hand take turns, with ${nightly.croft.length} runs each, into the same repository on another host. Croft runs at the
lowest priority, and also removes old backups.

| job | seconds, median (range) | command |
| --- | --- | --- |
| nightly backup, Croft | ${spread(nightly.croft)} | \`systemctl start croft-backup\` |
| nightly backup, by hand | ${spread(nightly.borg)} | \`borg create\` |
| first backup, Croft | ${first.toFixed(1)} | \`systemctl start croft-backup\` |
| the cluster goes back to its snapshot | ${cluster.restore.toFixed(0)} | \`npx croft restore --stack lab --cluster --yes\` |
| the other control planes join it | ${cluster.up.toFixed(0)} | \`pulumi up\` |
`;
}
