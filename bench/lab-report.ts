import type { HostTraffic } from "./traffic";

export interface Figures {
  /** What it ran on: date, cores, memory. */
  readonly machine: string;
  /** Seconds from bare hosts to the first response of the web app. */
  readonly firstUp: number;
  readonly hosts: readonly HostTraffic[];
  /** Seconds of the `up` that adds a worker whose host already exists. */
  readonly addWorker: number;
}

/** The report on the lab. */
export function renderReport(figures: Figures): string {
  const rows = figures.hosts
    .map(({ host, connections, roundTrips }) => `| ${host} | ${connections} | ${roundTrips} |`)
    .join("\n");
  return `Measured by \`npm run bench\` on ${figures.machine}.
All hosts of the lab are containers on that machine.

| job | seconds | command |
| --- | --- | --- |
| from bare hosts to a running web app | ${figures.firstUp.toFixed(0)} | \`pulumi up --yes --skip-preview\` after \`npm run lab -- hosts\`, until \`curl\` gets the page |
| adding a worker | ${figures.addWorker.toFixed(0)} | \`pulumi up --yes --skip-preview\` after adding node4 to the inventory and \`npm run lab -- hosts\` |

SSH during one no-op preview (\`CROFT_TRACE=trace.jsonl pulumi preview\`):

| host | connections | round trips |
| --- | --- | --- |
${rows}
`;
}
