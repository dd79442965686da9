/**
 * Somebody changes machines by hand. For every case, a plain preview shows exactly its resource and field and says that
 * the machine has drifted, one `up` executes the preview's steps, and the next preview is empty. Cases that cannot hide
 * each other share a round. Inputs without a case are listed in support/inputs-without-drift.ts, with the reason.
 *
 * CROFT_CASE='a regular expression' runs the cases whose title it matches. CROFT_LAB_STACK=NAME uses another stack's
 * hosts, with the cases whose resources that site has. CROFT_SEED and CROFT_DRIFTS, both numbers, choose other random
 * drifts, and how many.
 *
 * Not proved here: tampering while the engine is at work.
 */
import { beforeAll, expect, test } from "vitest";
import { randomDrifts } from "./support/drifts";
import { Random } from "./support/random";
import { playRound } from "./support/round";
import { LabSite, type Existing } from "./support/site";
import { rounds, type Tampering } from "./support/tampering";
import { tamperings } from "./support/tamperings";

const stack = process.env["CROFT_LAB_STACK"] ?? "lab";
const wanted = process.env["CROFT_CASE"];
const seed = Number(process.env["CROFT_SEED"] ?? 1);

let site: LabSite;
let resources: readonly Existing[];
beforeAll(async () => {
  site = await LabSite.open(stack);
  expect(await site.preview(), "the site must be quiet before it is tampered with").toEqual([]);
  resources = await site.resources();
});

const isHere = ({ rows }: Tampering): boolean =>
  rows.every(({ kind, name }) => resources.some((r) => r.kind === kind && r.name === name));

test.skipIf(wanted !== undefined)("20 previews of an untouched site are empty", async () => {
  for (let i = 0; i < 20; i++) expect(await site.preview()).toEqual([]);
});

const chosen = tamperings.filter(({ title }) => new RegExp(wanted ?? "").test(title));

for (const round of rounds(chosen))
  test(`shown, and repaired without other changes: ${round.map(({ title }) => title).join("; ")}`, async ({
    skip,
  }) => {
    const cases = stack === "lab" ? round : round.filter(isHere);
    if (cases.length === 0) skip(`stack ${stack} has none of these rows`);
    await playRound(site, cases);
  });

const drifts = Number(process.env["CROFT_DRIFTS"] ?? 200);
const together = 20;

test.skipIf(wanted !== undefined)(
  `${drifts} random drifts of single fields are shown, and nothing else; seed ${seed}`,
  async () => {
    const random = new Random(seed);
    for (let left = drifts; left > 0;) {
      const round = randomDrifts(resources, Math.min(together, left), random);
      await playRound(site, round);
      left -= round.length;
    }
  },
);
