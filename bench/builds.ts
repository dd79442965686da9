import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import type { Mirror } from "../artifacts/resolve";
import { renderRegistries } from "../components/addons/builds/kinds/built-images/building";
import { buildkitFolder } from "../components/addons/builds/live/places";
import { LabSite } from "../test/lab/support/site";
import { answerOf, baseImage, toyApp, toyDockerfile, toyInventory } from "../test/lab/support/toy";
import { column, printFigures, say } from "./figures";

const stack = "bench-builds";
const rounds = 3;
const ANSWER_SECONDS = 600;

/**
 * `npm run bench -- builds`: from an edited line of a web app to its new answer, on a node of its
 * own. Takes six minutes.
 */
export async function builds(): Promise<void> {
  const context = mkdtempSync(join(tmpdir(), "croft-bench-"));
  const declare = (toy: object) =>
    LabSite.declare(stack, toyInventory(stack, { releases: { toy } }));
  try {
    say("creating a site of one node");
    // Puts the base image and BuildKit into the mirror.
    declare({ programs: { base: { image: baseImage }, app: { build: context } } });
    const site = await LabSite.bare(stack);
    declare({ build: context, page: { name: "toy", port: 3000 } });
    writeFileSync(join(context, "Dockerfile"), toyDockerfile);
    await deploy(site, context, "first");
    await startDaemon(site);
    await buildByHand(site, "first");
    const edits: Record<"answer" | "up" | "buildkit", number>[] = [];
    for (let round = 1; round <= rounds; round++) {
      const text = `edit-${round}`;
      edits.push({
        ...(await deploy(site, context, text)),
        buildkit: await buildByHand(site, text),
      });
      say(JSON.stringify(edits.at(-1)));
    }
    printFigures("Seconds from an edited line, against buildctl build", [
      ["to the new answer", column(edits, "answer"), column(edits, "buildkit")],
      ["to the end of the run", column(edits, "up"), column(edits, "buildkit")],
    ]);
  } finally {
    rmSync(context, { recursive: true });
    await LabSite.remove(stack);
  }
}

/** Edits the app and applies it, while it waits for the new answer. */
async function deploy(site: LabSite, context: string, text: string) {
  const since = performance.now();
  const seconds = () => (performance.now() - since) / 1000;
  writeFileSync(join(context, "app.py"), toyApp(text));
  let deadline = Infinity;
  const answered = async () => {
    while (!(await answerOf(site)).startsWith(`${text} `)) {
      if (seconds() > deadline) throw new Error(`the app does not answer with ${text}`);
      await sleep(500);
    }
    return seconds();
  };
  const applied = site.up().then(seconds);
  applied.then(
    (end) => (deadline = end + ANSWER_SECONDS),
    () => (deadline = 0),
  );
  const [up, answer] = await Promise.all([applied, answered()]);
  return { up, answer };
}

/** A BuildKit with the site's mirror, and a layer cache of its own. */
async function startDaemon(site: LabSite): Promise<void> {
  const overlay = readFileSync(site.environment["CROFT_OVERLAY"]!, "utf8");
  const { artifacts } = parse(overlay) as { artifacts: { mirror: Mirror } };
  await site.on(
    "one",
    `set -e; echo ${btoa(renderRegistries(artifacts.mirror.registry, ""))} | base64 -d >/run/hand.toml
    systemd-run -q -p Type=notify ${buildkitFolder}/bin/buildkitd --config /run/hand.toml --containerd-worker=false`,
  );
}

/** The same edit on the same host. @returns seconds */
async function buildByHand(site: LabSite, text: string): Promise<number> {
  const milliseconds = await site.on(
    "one",
    `set -e; mkdir -p /var/hand/toy; cd /var/hand
    echo ${btoa(toyDockerfile)} | base64 -d >toy/Dockerfile
    echo ${btoa(toyApp(text))} | base64 -d >toy/app.py
    start=$(date +%s%N)
    ${buildkitFolder}/bin/buildctl build --frontend dockerfile.v0 --local context=toy --local dockerfile=toy \\
      --opt cmdline=dockerfile.v0 --opt image-resolve-mode=pull --output type=image,name=toy >&2
    echo $((($(date +%s%N) - start) / 1000000))`,
  );
  return Number(milliseconds) / 1000;
}
