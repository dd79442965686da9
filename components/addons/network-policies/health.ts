import {
  additional,
  askedFor,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
} from "../../common/health-topic";
import { isNode } from "#inventory/site";
import { rows } from "#provider/text";
import { describeUnable, READ } from "./live/enforcement";

/** The nodes that do not enforce NetworkPolicies. Each answers for itself, also without the API. */
export const enforcersTopic: Topic = {
  questions: (site, host) =>
    site.kubernetes?.networkPolicies && isNode(host) ? { enforcer: READ } : {},
  evaluate: (survey) => additional(enforcerProblems(survey)),
};

function enforcerProblems(survey: Survey): Problem[] {
  return askedFor(survey, "enforcer").flatMap(
    ({ host: { name: subject }, facts: { problems, unable } }) => {
      if (rows(problems).length > 0)
        return {
          subject,
          problem: `${rows(problems).join(", and ")}, so its isolated pods accept either no new connections or all`,
          advice: repairAdvice(survey),
        };
      return rows(unable).map((kernel) => ({
        subject,
        problem: describeUnable(kernel),
        advice: "Boot a kernel that has it, such as Debian's.",
      }));
    },
  );
}
