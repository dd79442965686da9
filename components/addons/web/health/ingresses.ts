import { additional, askedFor, type Problem, type Topic } from "#components/common/health-topic";
import { listing } from "#components/kubernetes/health/objects";
import {
  choiceAdvice,
  type ForeignIngress,
  foreignIngresses,
  type Ingress,
  openingCommand,
  ownIngressesOf,
} from "../foreign/ingresses";

const questions = { foreignIngresses: listing("foreign_ingresses", "ingresses -A") };

/** The Ingresses that the inventory does not have. */
export const ingressesTopic: Topic = {
  questions: ({ web }, { roles }) => (web && roles.includes("control-plane") ? questions : {}),

  evaluate(survey) {
    const [fact] = askedFor(survey, "foreignIngresses").flatMap(
      ({ facts }) => facts["foreign_ingresses"] ?? [],
    );
    if (fact === undefined) return additional([]);
    const { items } = JSON.parse(fact) as { items: Ingress[] };
    const foreign = foreignIngresses(items, ownIngressesOf(survey.site));
    const unchosen = foreign.filter(({ audience }) => audience === "unchosen");
    const chosen = foreign.filter(({ audience }) => audience !== "unchosen");
    return additional(unchosen.map(describe), chosen.map(describe));
  },
};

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
