import {
  type HostAnswers,
  type Probe,
  type Questions,
  type Survey,
  TIMEOUT_SECONDS,
} from "../../components/common/health-topic";
import type { Host } from "../../inventory/site";
import { planQuestions, timeoutsOf } from "./report";

type Ask = (
  hosts: readonly Host[],
  questionsOf: (host: Host) => Questions,
  seconds: number,
) => Promise<Pick<Survey, "answered">>;

/**
 * After one timeout, it is unknown whether something is down or only busy. So these probes run again, without the load of the
 * others and with twice the time.
 * @returns the survey with their second answers
 */
export async function repeatTimeouts(survey: Survey, ask: Ask): Promise<Survey> {
  const probes = timeoutsOf(survey);
  if (probes.length === 0) return survey;
  const probesOf = (host: Host) => probes.filter((probe) => probe.host === host);
  const questionsOf = (host: Host) => {
    const all = planQuestions(survey.site, host);
    return Object.fromEntries(probesOf(host).map(({ question }) => [question, all[question]!]));
  };
  const hosts = [...new Set(probes.map(({ host }) => host))];
  const repeated = await ask(hosts, questionsOf, 2 * TIMEOUT_SECONDS);
  const answered = survey.answered.map((first) => {
    const second = repeated.answered.find(({ host }) => host === first.host);
    return second ? merged(first, second, probesOf(first.host)) : first;
  });
  return { ...survey, answered };
}

function merged(first: HostAnswers, second: HostAnswers, probes: readonly Probe[]): HostAnswers {
  const answers = { ...first.answers };
  for (const { question, fact } of probes) {
    const answer = second.answers[question];
    if (answer === undefined) continue;
    answers[question] =
      fact === undefined
        ? answer
        : { ...answer, facts: { ...answers[question]?.facts, [fact]: answer.facts[fact] ?? "" } };
  }
  return { ...first, answers, between: [first.between[0], second.between[1]] };
}
