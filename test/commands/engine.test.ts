/** Targeted runs under the real engine. */
import { expect, test } from "vitest";
import { selectorsOf } from "../../commands/engine/selectors";
import { croftProject } from "../support/engine-project";
import { has } from "../support/prerequisites";

const COUNT = 60;
/** As the nodes of a cluster depend on the load balancers' servers for a release's port. */
const PROGRAM = `
const { Stash } = require("@pulumi/pulumi");
const many = (name, options) =>
  Array.from({ length: ${COUNT} }, (_, index) => new Stash(name + index, { input: index }, options));
const nodes = many("node", { dependsOn: process.env.EXPOSED ? many("server") : [] });
new Stash("release", { input: process.env.EXPOSED ?? "" }, { dependsOn: nodes });
`;

// Broken by: steps that run in parallel.
test.runIf(has("engine"))(
  "a targeted run leaves a valid state when several resources depend on undeclared ones",
  { timeout: 240_000 },
  async () => {
    const engine = croftProject(PROGRAM, { PULUMI_PARALLEL: "4096" });
    await engine.pulumi("stack", "init", "t");
    await engine.up({ EXPOSED: "1", PULUMI_SKIP_CHECKPOINTS: "true" });
    await engine.pulumi(
      "up",
      "--yes",
      "--skip-preview",
      ...selectorsOf({ targets: ["**::release"] }),
    );
    const steps = (await engine.preview()).map(({ op, name }) => `${op} ${name}`);
    expect(steps.sort()).toEqual(
      Array.from({ length: COUNT }, (_, index) => `delete server${index}`).sort(),
    );
  },
);
