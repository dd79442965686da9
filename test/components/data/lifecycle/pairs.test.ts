/**
 * Random sequences of operations on one release, two at a time, each killed or stalled at any of
 * its commands. The commands, the steps of `pulumi up`, their scripts and the Python package are
 * real. The cluster, Helm, Borg and the SSH relay of rsync are simulated. CROFT_TEST_SEED=NUMBER
 * and CROFT_TEST_SEQUENCES=NUMBER choose other sequences; how a pair interleaves is up to the
 * machine. Not in here: `drill` and `import --data`.
 */
import fc from "fast-check";
import { test, vi } from "vitest";
import type { DataContext } from "#components/data/lifecycle/context";
import type { Route } from "#components/data/recovery/rsync";
import { folderConstants } from "#components/data/volumes/live/folders";
import { accessOf } from "#provider/access";
import { needs } from "#test/support/prerequisites";
import { seedOr } from "#test/support/seed";
import { operations, type Planned, Sequence } from "./support/sequence";

needs("python", "rsync");

vi.mock("#components/data/recovery/rsync", async (original) => ({
  ...(await original<object>()),
  async mirror({ from, to }: Route, { session }: DataContext) {
    const text = `rsync ${folderConstants.RSYNC_OPTIONS} ${"folder" in from ? from.folder : ""}/ ${to.folder}/`;
    await session.run(accessOf(to.host), { text });
    return { bytes: 0, files: 0, complete: true };
  },
}));

const planned: fc.Arbitrary<Planned> = fc.record({
  operation: fc.constantFrom(...operations),
  fault: fc.constantFrom("none", "kill", "kill", "stall"),
  percent: fc.nat(99),
});
const seed = seedOr(81);
const numRuns = Number(process.env["CROFT_TEST_SEQUENCES"] ?? 4);
const pairs = fc.array(fc.tuple(planned, planned), { minLength: 4, maxLength: 4 });

test.for(fc.sample(pairs, { seed, numRuns, unbiased: true }).map((rounds) => ({ rounds })))(
  `sequence %# of seed ${seed} keeps the four rules`,
  { timeout: 900_000 },
  async ({ rounds }) => {
    const sequence = new Sequence();
    const alone = (operation: Planned["operation"]) => [
      { operation, fault: "none", percent: 0 } as const,
    ];
    for (const round of [alone("upgrade"), ...rounds, alone("rollback")])
      await sequence.play(round);
  },
);
