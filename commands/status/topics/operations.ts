import { askedFor, type Problem, type Questions, type Survey } from "#components/site/health/index";
import {
  describeOperation,
  describeOrigin,
  isLive,
  type Lease,
  leaseLabel,
} from "#components/data/lifecycle/index";
import { duration } from "#components/common/units";
import type { Host, Site } from "#inventory/site";
import { statusScript } from "../script";

const text = statusScript("report_leases");

export const operationQuestions = ({ releases }: Site, { roles }: Host): Questions =>
  releases.length > 0 && roles.includes("control-plane")
    ? { leases: { text, vars: { label: leaseLabel } } }
    : {};

/** The Lease of each release on which an operation is running. */
export function runningOperations(survey: Survey): Map<string, Lease> {
  const [listed] = askedFor(survey, "leases").flatMap(({ facts }) => facts["leases"] ?? []);
  const { items = [] } = JSON.parse(listed ?? "{}") as { items?: Lease[] };
  const live = items.filter((lease) => isLive(lease, survey.now.getTime()));
  return new Map(live.map((lease) => [lease.metadata.labels[leaseLabel]!, lease]));
}

export function operationNotes(survey: Survey): Problem[] {
  return [...runningOperations(survey)].map(([release, lease]) => {
    const { renewTime, acquireTime = renewTime } = lease.spec;
    const age = duration((survey.now.getTime() - Date.parse(acquireTime)) / 1000);
    return {
      subject: `release ${release}`,
      problem: `${describeOperation(lease)} has been running for ${age}${describeOrigin(lease)}`,
      advice:
        "Other operations on this release wait for it. It fails by itself after ten minutes without progress.",
    };
  });
}
