export const DAY_SECONDS = 86_400;

/** "1 pod", "2 pods" */
export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? "" : "s"}`;

/** In the largest unit of which there are two: "36 hours". */
export function duration(seconds: number): string {
  const units = Object.entries({ day: DAY_SECONDS, hour: 3600, minute: 60 });
  const [unit, length] = units.find(([, unitSeconds]) => seconds >= 2 * unitSeconds) ?? [
    "second",
    1,
  ];
  return counted(Math.max(0, Math.floor(seconds / length)), unit);
}

/** "3.7 GiB" */
export function size(bytes: number): string {
  const units = Object.entries({ TiB: 2 ** 40, GiB: 2 ** 30, MiB: 2 ** 20 });
  const [unit, length] = units.find(([, unitBytes]) => bytes >= unitBytes) ?? ["KiB", 2 ** 10];
  return `${(bytes / length).toFixed(bytes < 10 * length ? 1 : 0)} ${unit}`;
}

/** Rounded up, as by df. */
export const percent = (part: number, total: number): number =>
  total > 0 ? Math.ceil((100 * part) / total) : 0;

/** "node1, node2" */
export const listNames = (some: readonly { readonly name: string }[]): string =>
  some.map(({ name }) => name).join(", ");
