import { LabSite } from "../test/lab/support/site";
import { machine, median, reportFigures, say, spread } from "./figures";
import { timed } from "./timed";

const RUNS = 5;
const STATUS = ["node", "dist/program/croft.js", "status", "--stack", "lab"];
const PREVIEW = ["pulumi", "preview", "--non-interactive", "--expect-no-changes"];

/** `npm run bench -- status`: the lab's status beside its preview. The lab must be up. */
export async function status(): Promise<void> {
  const options = { cwd: process.cwd(), env: (await LabSite.open()).environment };
  const times: Record<"status" | "preview", number[]> = { status: [], preview: [] };
  for (let run = 0; run < RUNS; run += 1) {
    const preview = await timed(PREVIEW, options);
    if (preview.code !== 0) throw new Error(`preview: ${preview.stdout}${preview.stderr}`);
    const { stdout, stderr, cost } = await timed(STATUS, options);
    // Not by its exit status, which a waiting update changes.
    if (stdout.match(/^(mesh|cluster|storage|pages) +ok /gm)?.length !== 4)
      throw new Error(`the lab is not healthy: ${stdout}${stderr}`);
    times.preview.push(preview.cost.wall);
    times.status.push(cost.wall);
    say(`status ${cost.wall} s, preview ${preview.cost.wall} s`);
  }
  const ratio = median(times.status) / median(times.preview);
  reportFigures(
    "Status",
    `Measured by \`npm run bench -- status\` on ${machine()}.

The two take turns on the lab's site, ${RUNS} times. The status takes **${ratio.toFixed(2)}** of the preview's time; the aim is at most 0.5.
All hosts share this machine's cores. The start of \`npx\` is not counted.

| command | seconds, median (range) |
| --- | --- |
| \`croft status\` | ${spread(times.status, 2)} |
| \`pulumi preview\` | ${spread(times.preview, 2)} |
`,
  );
}
