import { median, spread } from "../figures";

export interface Size {
  readonly hosts: number;
  /** In the state, including the engine's own. */
  readonly resources: number;
  /** Seconds. */
  readonly firstUp: number;
  readonly previews: readonly {
    readonly wall: number;
    readonly cpu: number;
    readonly peakMiB: number;
  }[];
  /** The maximum of all hosts, in one preview. */
  readonly connections: number;
  readonly roundTrips: number;
}

export function renderScale({
  machine,
  sizes,
}: {
  readonly machine: string;
  readonly sizes: readonly Size[];
}): string {
  const lines = sizes.map(({ hosts, resources, firstUp, previews, connections, roundTrips }) => {
    const walls = previews.map(({ wall }) => wall);
    const cpu = median(previews.map((one) => one.cpu)).toFixed(1);
    const memory = Math.max(...previews.map(({ peakMiB }) => peakMiB));
    const each = ((median(walls) * 1000) / resources).toFixed(1);
    return `| ${hosts} | ${resources} | ${spread(walls)} | ${each} | ${cpu} | ${memory} | ${connections} | ${roundTrips} | ${firstUp.toFixed(0)} |`;
  });
  return `Measured by \`npm run bench -- scale\` on ${machine}.

These are no-op previews (\`pulumi preview --expect-no-changes\`, ${sizes[0]?.previews.length ?? 0} of each size) with the real engine, the real provider
and a real inventory. The budget is 30 s and 1024 MiB at 200 hosts.

The hosts are **simulated** by SSH servers in one process on the same machine. They speak real SSH and run scripts in a real
shell, but answer a repeated read from a cache. The figures therefore cover the engine, the program, the provider and both
ends of SSH, but not the work that 200 real hosts do. Ten files and the component around them stand for the eleven resources
of a host without a role. With 13 hosts there are about as many resources as in the lab.

| hosts | resources | seconds, median (range) | ms per resource | CPU seconds | peak MiB, all processes | connections per host | round trips per host | first \`up\`, s |
| --- | --- | --- | --- | --- | --- | --- | --- | --- |
${lines.join("\n")}

The first \`up\` runs with \`PULUMI_SKIP_CHECKPOINTS=true\`. Without it, the engine's file backend writes the whole state twice
per step, and the time for that grows with the square of the number of resources. These checkpoints only protect the record
of a run that is killed, and Croft adopts what such a run has created.

The mesh is not included. It has one resource per member, which lists all hosts, so its part of the state grows with the
square of the number of hosts, by about 400 bytes per pair.
`;
}
