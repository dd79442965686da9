import { spread } from "./figures";

/** The report on the addresses of releases. @param gaps seconds, one for each lost node */
export function renderPorts(machine: string, gaps: readonly number[]): string {
  return `Measured by \`npm run bench -- ports\` on ${machine}.

Four times a second, a new client outside the cluster sends itself a message through an MQTT broker with an address of its own.
The node that announces this address is switched off, ${gaps.length} times in all. The broker runs on another one.

| what | median (range) |
| --- | --- |
| longest time without an answer | ${spread(gaps)} s |
`;
}
