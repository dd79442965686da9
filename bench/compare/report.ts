import { median, spread } from "../figures";
import type { Cost } from "../timed";

/** What one tool needed to find nothing to do, run by run. */
export interface Row {
  readonly name: string;
  readonly command: string;
  readonly costs: readonly Cost[];
}

export interface Comparison {
  readonly machine: string;
  readonly hosts: number;
  /** Number of items that a tool checks on each host. */
  readonly items: number;
  /** The others are compared with the first. */
  readonly rows: readonly Row[];
}

export function renderComparison({ machine, hosts, items, rows }: Comparison): string {
  const walls = ({ costs }: Row): number[] => costs.map(({ wall }) => wall);
  const base = rows[0] === undefined ? NaN : median(walls(rows[0]));
  const lines = rows.map((row) => {
    const cpu = median(row.costs.map((cost) => cost.cpu));
    const times = (median(walls(row)) / base).toFixed(1);
    return `| ${row.name} | ${spread(walls(row))} | ${cpu.toFixed(1)} | ${times} | \`${row.command}\` |`;
  });
  return `Measured by \`npm run bench -- compare\` on ${machine}.

This is the time that each tool takes to find that there is nothing to do, on ${hosts} hosts with ${items} items each (files with
content, owner and mode; packages; services). The declarations for all tools are generated from one list. The hosts are
containers on the same machine. The tools take turns, with ${rows[0]?.costs.length ?? 0} runs each. Before the measurement, a line was added to
one file, and every tool reported it.

| tool | seconds, median (range) | CPU seconds on the workstation | relative to Croft | command |
| --- | --- | --- | --- | --- |
${lines.join("\n")}

Croft declares the files of a host as one resource, and the diff shows each file as a separate field. Ansible runs with
pipelining, persistent connections and ten forks, and gathers no facts. pyinfra runs with its defaults. Croft's engine also
checks its state, the record of what it has created; the other tools keep none.
`;
}
