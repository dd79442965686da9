import { median, spread } from "../figures";
import type { Cost } from "../timed";
import { commitCount, type Commits } from "./commits";

/** Seconds from an edited inventory to the web app's response, and to the end of the run. */
export interface Change {
  readonly page: number;
  readonly up: number;
}

export interface Many {
  readonly count: number;
  /** Seconds to install them all, with Croft and with kubectl. */
  readonly up: number;
  readonly apply: number;
  /** In the state of the site, and in that of the floor. */
  readonly resources: number;
  readonly previews: readonly { readonly croft: Cost; readonly floor: Cost }[];
  readonly edits: readonly Change[];
}

const measured = (machine: string) =>
  `Measured by \`npm run bench -- applications\` on ${machine}.`;

const timesOf = (changes: readonly Change[], of: keyof Change) =>
  `${spread(changes.map((one) => one[of]))} s`;

export function renderOne(machine: string, changes: readonly Change[]): string {
  return `${measured(machine)}

A site with a \`web\` section gets a new release from an image, with a volume and an ingress route, ${changes.length} times. The image is small
and comes from the lab's mirror; at home, add the time of its download. The web app is requested once a second.

| from the edited inventory | median (range) |
| --- | --- |
| to the first response over HTTPS | ${timesOf(changes, "page")} |
| to the end of \`pulumi up --skip-preview\` | ${timesOf(changes, "up")} |
`;
}

function row(
  job: string,
  times: readonly number[],
  floorName: string,
  floor: readonly number[],
  goal = "",
): string {
  const shown = (values: readonly number[]) =>
    values.length === 1 ? values[0]!.toFixed(0) : spread(values, 2);
  const ratio = (median(times) / median(floor)).toFixed(2);
  return `| ${job} | ${shown(times)} | ${floorName} | ${shown(floor)} | **${ratio}** | ${goal} |`;
}

export function renderMany(machine: string, many: Many, commits: Commits): string {
  const { count, up, apply, resources, previews, edits } = many;
  const preview = (job: string, of: keyof Cost, goal?: string) =>
    row(
      job,
      previews.map(({ croft }) => croft[of]),
      "the engine alone",
      previews.map(({ floor }) => floor[of]),
      goal,
    );
  return `${measured(machine)}

The lab gets ${count} releases from a small image, each with a volume and an ingress route. Both installations end when all pods
are ready. The previews ran alternately with those of the engine alone, ${previews.length} times each.

| job | seconds, median (range) | floor | its seconds | ratio | goal |
| --- | --- | --- | --- | --- | --- |
${row(`\`pulumi up --skip-preview\` of ${count} new releases`, [up], "one `kubectl apply` of the same objects", [apply], "1.5")}
${preview(`unchanged preview of ${resources} resources`, "wall", "2.0")}
${preview("the same in CPU time on the workstation", "cpu")}
${row(`${commitCount} single-row commits of MariaDB on a local volume`, commits.local, "a `path` on the node's disk", commits.disk, "1.1")}
${row("the same on a shared volume", commits.shared, "the same", commits.disk)}

One environment variable of one of these releases is then edited, ${edits.length} times.

| from the edited line | median (range) |
| --- | --- |
| to the changed response over HTTPS | ${timesOf(edits, "page")} |
| to the end of \`pulumi up --skip-preview\` | ${timesOf(edits, "up")} |
`;
}
