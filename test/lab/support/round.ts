import { expect } from "vitest";
import type { LabSite } from "./site";
import { lineOf, type Remark, type Step } from "./steps";
import type { Row, Tampering } from "./tampering";
import { releaseCheck } from "./tamperings/release-check";

/** Long enough for an update to start waiting. */
const beforeHealingMilliseconds = 15_000;

/**
 * Tampers, and checks the engine's promises: a plain preview shows exactly these resources and
 * fields and says that the machine has drifted; one `up` executes the preview's steps; the next
 * preview is empty; the machine itself is as it should be.
 */
export async function playRound(site: LabSite, round: readonly Tampering[]): Promise<void> {
  await tamper(site, round);
  try {
    await judge(site, round);
  } catch (failure) {
    // Repairs the site if possible, so that the next round starts clean.
    for (const { host, refused } of round)
      if (refused !== undefined) await site.on(host, `${refused.undo} || true`);
    await site.tryUp();
    throw failure;
  }
}

async function judge(site: LabSite, round: readonly Tampering[]): Promise<void> {
  const { steps, remarks } = await site.previewWithRemarks();
  expect(linesOf(steps)).toEqual(expectedSteps(round));
  expect(origins(remarks)).toEqual(expectedOrigins(round));
  expect(remarks.filter(isSummary).flatMap(({ text }) => text.split("\n"))).toEqual(
    expect.arrayContaining(round.flatMap(({ summary }) => summary ?? [])),
  );
  const [first] = round;
  if (first?.refused !== undefined) await leaveAlone(site, first, first.refused);
  else expect(linesOf(await repair(site, first))).toEqual(linesOf(steps));
  expect((await site.preview()).map(lineOf)).toEqual([]);
  for (const { title, host, proof } of round) {
    if (proof === undefined) continue;
    const said = (await site.on(host, proof.command)).trim();
    expect(`${title}: ${said}`).toBe(`${title}: ${proof.prints}`);
  }
}

/** Hosts in parallel, each host's commands in order. */
export async function tamper(site: LabSite, round: readonly Tampering[]): Promise<void> {
  const hosts = [...new Set(round.map(({ host }) => host))];
  await Promise.all(
    hosts.map(async (host) => {
      for (const tampering of round.filter((other) => other.host === host))
        await site.on(host, tampering.command);
    }),
  );
}

async function repair(site: LabSite, tampering: Tampering | undefined): Promise<readonly Step[]> {
  const up = site.up();
  if (tampering?.heals !== undefined) {
    await new Promise((resolve) => setTimeout(resolve, beforeHealingMilliseconds));
    await site.on(tampering.host, tampering.heals);
  }
  return up;
}

async function leaveAlone(
  site: LabSite,
  { host }: Tampering,
  { message, undo }: NonNullable<Tampering["refused"]>,
): Promise<void> {
  const { code, output } = await site.tryUp();
  await site.on(host, undo);
  expect(code).not.toBe(0);
  expect(output).toMatch(message);
  await site.up();
}

const rowsOf = (round: readonly Tampering[]): Row[] => round.flatMap(({ rows }) => [...rows]);
const key = ({ kind, name }: { readonly kind: string; readonly name: string }) => `${kind} ${name}`;

/** A check's fields depend on Helm's next revision, which a preview does not know. */
const linesOf = (steps: readonly Step[]) =>
  steps.map((step) => lineOf(step.kind === releaseCheck.kind ? { ...step, fields: [] } : step));

function expectedSteps(round: readonly Tampering[]): string[] {
  return rowsOf(round)
    .map(({ op = "update", ...row }) => ({ ...row, op, fields: [...row.fields].sort() }))
    .sort((a, b) => (key(a) < key(b) ? -1 : 1))
    .map(lineOf);
}

/**
 * "visits: values.greeting changes" says what the run does to a release, and not where a difference
 * comes from.
 */
const isSummary = ({ kind, name, text }: Remark) =>
  kind === "croft:releases:ReleaseObjects" &&
  text.startsWith(`${name.replace(/^releases-/, "")}: `);

/**
 * Only Croft's own provider names the cause of a difference. Whether `up` refuses it is checked by
 * that `up`.
 */
function origins(remarks: readonly Remark[]): string[] {
  return (
    remarks
      .filter(({ kind }) => kind.startsWith("croft:"))
      .filter((remark) => !isSummary(remark))
      // Silence is reported once, by whichever resource comes first.
      .filter(
        ({ text }) => !/`npx croft up` will refuse this|showing the last known state/.test(text),
      )
      // What a tampering brings down is warned of as soon as Ceph or Kubernetes has noticed it,
      // perhaps not yet.
      .filter(({ text }) => !text.startsWith("warning: "))
      .map((remark) => `${key(remark)}: ${remark.text}`)
      .sort()
  );
}

function expectedOrigins(round: readonly Tampering[]): string[] {
  return rowsOf(round)
    .filter(({ kind }) => kind.startsWith("croft:") && kind !== releaseCheck.kind)
    .map((row) => {
      const fields = [...row.fields].sort().join(", ");
      return `${key(row)}: ${row.op === "create" ? "missing on the machine" : `the machine has drifted: ${fields}`}`;
    })
    .sort();
}
