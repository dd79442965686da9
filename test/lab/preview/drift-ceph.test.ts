/**
 * Drift of Ceph, and random drift of the whole lab. CROFT_TEST_SEED and CROFT_DRIFTS choose other
 * random drifts, and how many.
 */
import { expect, test } from "vitest";
import { randomDrifts } from "../support/drifts";
import { Random } from "../support/random";
import { playRound } from "../support/round";
import { needsCeph, seed, tamperingTests, wantedCase } from "../support/tampering-tests";
import { tamperings } from "../support/tamperings";

const drifts = Number(process.env["CROFT_DRIFTS"] ?? 40);
const together = 20;
const previews = Math.ceil(drifts / 10);

const site = tamperingTests(tamperings.filter(needsCeph));

test.skipIf(wantedCase)(`${previews} previews of an untouched site are empty`, async () => {
  for (let i = 0; i < previews; i++) expect(await site().preview()).toEqual([]);
});

test.skipIf(wantedCase)(
  `${drifts} random drifts of single fields are shown, and nothing else; seed ${seed}`,
  async () => {
    const resources = await site().resources();
    const random = new Random(seed);
    for (let left = drifts; left > 0;) {
      const round = randomDrifts(resources, Math.min(together, left), random);
      await playRound(site(), round);
      left -= round.length;
    }
  },
);
