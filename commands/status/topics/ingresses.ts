import { askedFor, type Problem, type Topic } from "#components/site/health/index";
import {
  choiceAdvice,
  type ForeignIngress,
  foreignIngresses,
  type Ingress,
  openingCommand,
  ownIngressesOf,
} from "#components/addons/web/index";
import { statusScript } from "../script";

const question = { text: statusScript("report_foreign_ingresses") };

/** A topic with the Ingresses that the inventory does not have. */
export const withIngresses = (topic: Topic): Topic => ({
  questions: (site, host) => ({
    ...topic.questions(site, host),
    ...(site.web && host.roles.includes("control-plane") && { foreignIngresses: question }),
  }),

  judge(survey) {
    const verdict = topic.judge(survey);
    const [fact] = askedFor(survey, "foreignIngresses").flatMap(
      ({ facts }) => facts["foreign_ingresses"] ?? [],
    );
    if (fact === undefined) return verdict;
    const { items } = JSON.parse(fact) as { items: Ingress[] };
    const foreign = foreignIngresses(items, ownIngressesOf(survey.site));
    const unchosen = foreign.filter(({ audience }) => audience === "unchosen");
    const chosen = foreign.filter(({ audience }) => audience !== "unchosen");
    return {
      ...verdict,
      problems: [...verdict.problems, ...unchosen.map(describe)],
      notes: [...(verdict.notes ?? []), ...chosen.map(describe)],
    };
  },
});

function describe(ingress: ForeignIngress): Problem {
  const { namespace, name, hosts, audience } = ingress;
  const [state, advice] = {
    home: [
      "is private",
      `To open it to the internet, run ${openingCommand(ingress)}, and remove any \`home@file\` from it.`,
    ],
    internet: [
      "is open to the internet",
      "To make it private, remove its annotation `croft.internal/from`.",
    ],
    unchosen: ["is open to everybody, and does not say so", choiceAdvice(ingress)],
  }[audience];
  return {
    subject: `ingress ${namespace}/${name}`,
    problem: `serves ${hosts.join(", ")} outside the inventory, and ${state}`,
    advice: advice!,
  };
}
