/**
 * Somebody changes machines by hand. For every case, a plain preview shows exactly its resource and
 * field and says that the machine has drifted, one `up` executes the preview's steps, and the next
 * preview is empty. Cases that cannot hide each other share a round. Inputs without a case are
 * listed in inputs-without-drift.ts, with the reason.
 *
 * All rounds take hours, so a file runs a seeded sample of them. CROFT_TEST_SEED=NUMBER chooses
 * another one, and CROFT_ROUNDS=NUMBER its size; 100 runs all. CROFT_CASE='a regular expression'
 * runs the cases whose title it matches. CROFT_LAB_STACK=NAME uses another stack's hosts, with the
 * cases whose resources that site has.
 *
 * Not proved here: tampering while the engine is at work.
 */
import { beforeAll, test } from "vitest";
import { seedOr } from "../../support/seed";
import { Random } from "./random";
import { playRound } from "./round";
import { LabSite, type Existing } from "./site";
import { rounds, type Tampering } from "./tampering";

const stack = process.env["CROFT_LAB_STACK"] ?? "lab";
export const wantedCase = process.env["CROFT_CASE"];
export const seed = seedOr(1);
const sampleSize = Number(process.env["CROFT_ROUNDS"] ?? (wantedCase ? Infinity : 8));

/** Draws cases and takes their rounds, so that a round with many cases is more likely. */
function sample(all: readonly Tampering[][]): Tampering[][] {
  const drawn = new Random(seed).shuffled(all.flatMap((round) => round.map(() => round)));
  const chosen = [...new Set(drawn)].slice(0, sampleSize);
  return all.filter((round) => chosen.includes(round));
}

/** Whether a case is about Ceph, or about the podman that only storage hosts have. */
export const needsCeph = ({ rows, command }: Tampering): boolean =>
  rows.some(({ kind, name }) => /storage/.test(kind + name)) ||
  /ceph|podman|\/containers\//.test(command);

/** Declares a test for each round of these cases. @returns the site, for further tests */
export function tamperingTests(cases: readonly Tampering[]): () => LabSite {
  let site: LabSite;
  let resources: readonly Existing[];
  beforeAll(async () => {
    site = await LabSite.open(stack);
    resources = await site.resources();
  });
  const isHere = ({ rows }: Tampering): boolean =>
    rows.every(({ kind, name }) => resources.some((r) => r.kind === kind && r.name === name));

  const wanted = cases.filter(({ title }) => new RegExp(wantedCase ?? "").test(title));
  for (const round of sample(rounds(wanted)))
    test(`shown, and repaired without other changes: ${round.map(({ title }) => title).join("; ")}`, async ({
      skip,
    }) => {
      const present = stack === "lab" ? round : round.filter(isHere);
      if (present.length === 0) skip(`stack ${stack} has none of these rows`);
      await playRound(site, present);
    });
  return () => site;
}
