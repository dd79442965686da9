/** Where the library is. Each has a site of its own, and a report. */
const parts = [
  {
    name: "node",
    title: "A library on one node",
    sizes: [2000, 20_000, 200_000],
    library: "/srv/croft/volumes/book/library",
  },
  {
    name: "cephfs",
    title: "A library on CephFS",
    sizes: [2000, 20_000],
    library: "/srv/home/volumes/book/library",
  },
];

export type Part = (typeof parts)[number];

export const fileBytes = 1024;
export const newFiles = 100;

/** @param args `[node|cephfs] [FILES...]` */
export function planParts(args: readonly string[]): Part[] {
  const named = parts.filter(({ name }) => name === args[0]);
  const counts = args.slice(named.length);
  const wrong = counts.find((count) => !/^[1-9]\d*$/.test(count));
  if (wrong !== undefined)
    throw new Error(`${wrong} is not a number of files; write library [node|cephfs] [FILES...]`);
  const sizes = counts.map(Number).sort((a, b) => a - b);
  return (named.length > 0 ? named : parts).map((part) => ({
    ...part,
    ...(sizes.length > 0 && { sizes }),
  }));
}
