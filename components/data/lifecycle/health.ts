import {
  additional,
  askedFor,
  type Problem,
  type Survey,
  type Topic,
} from "../../common/health-topic";
import { duration } from "../../common/units";
import { listing } from "../../kubernetes/health/objects";
import { describeOperation, describeOrigin, isLive, type Lease, leaseLabel } from "./lease";

const leases = listing("leases", `leases -n kube-system -l ${leaseLabel}`);

/** The operations that are running. */
export const operationsTopic: Topic = {
  questions: ({ releases }, { roles }) =>
    releases.length > 0 && roles.includes("control-plane") ? { leases } : {},
  evaluate: (survey) => additional([], operationNotes(survey)),
};

/** The Lease of each release on which an operation is running. */
export function runningOperations(survey: Survey): Map<string, Lease> {
  const [listed] = askedFor(survey, "leases").flatMap(({ facts }) => facts["leases"] ?? []);
  const { items = [] } = JSON.parse(listed ?? "{}") as { items?: Lease[] };
  const live = items.filter((lease) => isLive(lease, survey.now.getTime()));
  return new Map(live.map((lease) => [lease.metadata.labels[leaseLabel]!, lease]));
}

function operationNotes(survey: Survey): Problem[] {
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
