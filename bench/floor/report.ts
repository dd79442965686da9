import { median, spread } from "../figures";
import type { Cost } from "../timed";

export interface PreviewCost extends Cost {
  /** CPU seconds of the probes on all hosts together, without the daemons that they query. */
  readonly hosts: number;
}

export interface Floor {
  /** What it ran on: date, cores, memory. */
  readonly machine: string;
  /** In each of the two stacks. */
  readonly resources: number;
  /** One entry for each pair of previews. */
  readonly costs: readonly { readonly croft: PreviewCost; readonly floor: Cost }[];
  /** The lab with all layers; undefined for another stack. */
  readonly allLayers:
    { readonly resources: number; readonly costs: readonly PreviewCost[] } | undefined;
}

/** What a preview without changes costs, in relation to the engine's own part. */
export function renderFloor({ machine, resources, costs, allLayers }: Floor): string {
  const ofAllLayers = (of: keyof PreviewCost) =>
    allLayers ? spread(allLayers.costs.map((cost) => cost[of])) : "";
  const row = (title: string, of: "wall" | "cpu") => {
    const [croft, floor] = (["croft", "floor"] as const).map((who) =>
      costs.map((pair) => pair[who][of]),
    ) as [number[], number[]];
    const ratio = (median(croft) / median(floor)).toFixed(2);
    return `| ${title} | ${spread(croft)} | ${spread(floor)} | **${ratio}** | ${ofAllLayers(of)} |`;
  };
  return `Measured by \`npm run bench -- preview\` on ${machine}.

This is \`pulumi preview\` of the unchanged lab, which has ${resources} resources. The floor is the time that the engine itself needs: a
preview of as many resources whose provider answers immediately. The two ran alternately, ${costs.length} times each, and the lab's hosts share
the cores.${allLayers ? ` With all layers, the lab also has web, monitoring, backups and a virtual IP, and ${allLayers.resources} resources.` : ""}

| median (range) | Croft | floor | ratio | with all layers |
| --- | --- | --- | --- | --- |
${row("seconds", "wall")}
${row("CPU seconds on the workstation", "cpu")}
| CPU seconds of the reads on all hosts | ${spread(costs.map(({ croft }) => croft.hosts))} | | | ${ofAllLayers("hosts")} |
`;
}
