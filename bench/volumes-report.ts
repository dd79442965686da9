import { spread } from "./figures";

/** All times are seconds. */
export interface Figures {
  /** From the claim to its volume. */
  readonly claims: readonly number[];
  /** What is written at a time. */
  readonly megabytes: number;
  readonly volume: readonly number[];
  readonly mount: readonly number[];
}

/** The report on volumes on demand. */
export function renderVolumes(
  machine: string,
  { claims, megabytes, volume, mount }: Figures,
): string {
  return `Measured by \`npm run bench -- volumes\` on ${machine}.

A pod writes ${megabytes} MB into its volume, and its host writes as much into the shared filesystem's own mount, in turns, with
${volume.length} runs each. Each write ends when the disks have it.

| job | budget | seconds, median (range) | command |
| --- | --- | --- | --- |
| from a claim to its volume | 2 s | ${spread(claims)} | \`kubectl create\`, then \`kubectl wait\` |
| writing to the volume | | ${spread(volume)} | \`dd conv=fsync\` in the pod |
| writing to the shared mount | | ${spread(mount)} | \`dd conv=fsync\` on the host |
`;
}
