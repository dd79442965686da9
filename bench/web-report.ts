import { spread } from "./figures";

export interface Figures {
  /** Milliseconds of single requests over a connection that stays open. */
  readonly page: readonly number[];
  readonly pod: readonly number[];
  /** Resident memory of one Traefik, in MiB. */
  readonly memory: number;
  /** Seconds without a response after the host with the virtual IP was lost, one for each failover. */
  readonly gaps: readonly number[];
}

/** The report on web apps. */
export function renderWeb(machine: string, { page, pod, memory, gaps }: Figures): string {
  return `Measured by \`npm run bench -- web\` on ${machine}.

A host of the lab loads the same small page ${page.length} times in each way, in turns of 50. Each visit writes to the shared
filesystem.

| what | median (range) |
| --- | --- |
| through the web app's URL: HTTPS, load balancer, Traefik | ${spread(page)} ms |
| straight to a pod | ${spread(pod)} ms |
| memory of Traefik on one worker | ${memory.toFixed(0)} MiB |
| no answer from Traefik, after the host that holds the virtual IP was switched off | ${spread(gaps)} s |
`;
}
