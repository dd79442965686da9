import { cpSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { siteFiles } from "../commands/init/files";
import { counter } from "../test/lab/support/images";
import { declareInitSite } from "../test/lab/support/init-site";
import { releasedProject, releasedSite, updateCroft } from "../test/lab/support/released-project";
import { LabSite } from "../test/lab/support/site";
import { printFigures, say } from "./figures";

interface InitFiles {
  readonly siteFiles: typeof siteFiles;
}

const stack = "edits";
/** The last released version without `up RELEASE`. */
const baseline = "fe6342c7";
const [few, many] = [3, 30];
const rounds = 3;

/** Its pod is replaced within two seconds, so that the figures are those of the tool. */
const stateless = (greeting: string) => ({
  image: counter.image,
  memory: counter.memory,
  environment: { ...counter.environment, VISITS_DIRECTORY: "/", GREETING: greeting },
});

/**
 * The site that the baseline's `init` writes, with web apps of which all but the first have a
 * volume. @param greeting of the first one
 */
function declare(count: number, greeting: string, filesOf?: typeof siteFiles): void {
  const releases = Array.from({ length: count }, (_, index) => {
    const name = `bench${index + 1}`;
    const release = index === 0 ? stateless(greeting) : counter;
    return [name, { ...release, page: { name, port: 8080 } }] as const;
  });
  declareInitSite(stack, { edits: { releases: Object.fromEntries(releases) } }, filesOf);
}

/**
 * `npm run bench -- edit`: one changed variable, with `up RELEASE --yes` and with `up --yes` of the
 * baseline, on one site.
 */
export async function oneRelease(): Promise<void> {
  declare(few, "hello");
  const project = releasedProject(baseline, stack);
  try {
    const init = createRequire(`${project}/`)("./dist/commands/init/files.js") as InitFiles;
    const edit = (count: number, greeting: string) => {
      declare(count, greeting, init.siteFiles);
      cpSync(`stacks/${stack}.yaml`, join(project, `stacks/${stack}.yaml`));
    };
    edit(few, "hello");
    const site = await releasedSite(project, stack);
    const measure = (count: number, ...releases: string[]) =>
      timeEdits(site, (greeting) => edit(count, greeting), releases);
    const [oldFew, oldMany] = [await measure(few), await measure(many)];
    updateCroft(project);
    const [newMany, newFew] = [await measure(many, "bench1"), await measure(few, "bench1")];
    printFigures(`One changed variable, in seconds, against ${baseline}`, [
      [`${few} releases`, newFew, oldFew],
      [`${many} releases`, newMany, oldMany],
    ]);
  } finally {
    rmSync(project, { recursive: true });
    await LabSite.remove(stack);
  }
}

/** Applies the whole site first. @returns the seconds of each round */
async function timeEdits(
  site: LabSite,
  edit: (greeting: string) => void,
  releases: readonly string[],
) {
  const up = async (greeting: string, names: readonly string[]) => {
    edit(greeting);
    const since = performance.now();
    const args = ["dist/program/croft.js", "up", ...names, "--yes"];
    const { code, stdout, stderr } = await site.run("node", args, 1800);
    if (code !== 0) throw new Error(`${args.join(" ")}: exit ${code}\n${stdout}${stderr}`);
    return (performance.now() - since) / 1000;
  };
  await up("hello", []);
  const seconds: number[] = [];
  for (let round = 1; round <= rounds; round++) {
    await site.quiet(60);
    seconds.push(await up(`edit-${round}`, releases));
    say(`${["up", ...releases].join(" ")}: ${seconds.at(-1)!.toFixed(1)} s`);
  }
  return seconds;
}
