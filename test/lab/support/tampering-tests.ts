/**
 * Somebody changes machines by hand. For every case, a plain preview shows exactly its resource and field and says that
 * the machine has drifted, one `up` executes the preview's steps, and the next preview is empty. Cases that cannot hide
 * each other share a round. Inputs without a case are listed in inputs-without-drift.ts, with the reason.
 *
 * CROFT_CASE='a regular expression' runs the cases whose title it matches. CROFT_LAB_STACK=NAME uses another stack's
 * hosts, with the cases whose resources that site has.
 *
 * Not proved here: tampering while the engine is at work.
 */
import { beforeAll, test } from "vitest";
import { playRound } from "./round";
import { LabSite, type Existing } from "./site";
import { rounds, type Tampering } from "./tampering";

const stack = process.env["CROFT_LAB_STACK"] ?? "lab";
export const wantedCase = process.env["CROFT_CASE"];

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

  for (const round of rounds(cases.filter(({ title }) => new RegExp(wantedCase ?? "").test(title))))
    test(`shown, and repaired without other changes: ${round.map(({ title }) => title).join("; ")}`, async ({
      skip,
    }) => {
      const present = stack === "lab" ? round : round.filter(isHere);
      if (present.length === 0) skip(`stack ${stack} has none of these rows`);
      await playRound(site, present);
    });
  return () => site;
}
