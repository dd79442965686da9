/** The takeover of a site that a released version has converged. */
import { expect } from "vitest";
import { updateCroft } from "./released-project";
import type { LabSite } from "./site";
import { lineOf, type Step } from "./steps";

/**
 * The resources that an upgrade of Croft may replace or delete, since they hold no data and no key.
 */
const disposable = [
  // Signed again, for the same key and by the same CA.
  "tls:index/locallySignedCert:LocallySignedCert",
  "pulumi:providers:kubernetes",
];

/** The edits that remove the fields that the changelog says to delete. */
export const formerFlags = Object.fromEntries(
  ["web.chartIngresses", "web.chartLogins", "volumes.colocate", "backups.allReleases"].map(
    (path) => [path, undefined],
  ),
);

export function expectNothingLost(steps: readonly Step[]): void {
  const isLoss = ({ op, kind }: Step) =>
    op !== "create" && op !== "update" && !disposable.includes(kind);
  expect(steps.filter(isLoss).map(lineOf)).toEqual([]);
}

/** The preview cannot know a renewed certificate, so it names the whole content of that Secret. */
const asExecuted = (step: Step): Step =>
  step.kind === "kubernetes:core/v1:Secret" && step.fields.join() === "data,stringData"
    ? { ...step, fields: ['data["tls.crt"]'] }
    : step;

/**
 * Updates Croft, and expects that no data, key or volume is replaced, and that `pulumi up` does
 * what it shows.
 * @returns those steps
 */
export async function takeOver(site: LabSite, project: string) {
  updateCroft(project);
  const shown = await site.preview();
  expectNothingLost(shown);
  expect(await site.up()).toEqual(shown.map(asExecuted));
  return shown;
}
