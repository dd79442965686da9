import { LabSite } from "../test/lab/support/site";
import { printFigures, say } from "./figures";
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
  printFigures("croft status, against a preview", [["seconds", times.status, times.preview]]);
}
