import {
  askedFor,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
} from "#components/site/health/index";
import { describeUnable, READ } from "#components/addons/network-policies/index";
import { isNode } from "#inventory/site";
import { rows } from "#provider/text";

/** The cluster's topic, with the nodes that do not enforce NetworkPolicies. Each node answers for itself, also without the API. */
export const withEnforcers = (cluster: Topic): Topic => ({
  questions: (site, host) => ({
    ...cluster.questions(site, host),
    ...(site.kubernetes?.networkPolicies && isNode(host) && { enforcer: READ }),
  }),

  judge(survey) {
    const verdict = cluster.judge(survey);
    return { ...verdict, problems: [...verdict.problems, ...enforcerProblems(survey)] };
  },
});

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
