import type { Host, Site } from "#inventory/site";
import { layers } from "../../layers";
import { askHosts } from "./survey";
import {
  appliesTo,
  type Problem,
  type Questions,
  type Severity,
  type Survey,
  type Topic,
  type Topics,
  verdictOf,
} from "../../common/health-topic";
import { servicesTopic } from "./services";

/**
 * The topics that decide whether a site works, lowest layer first, by their names in
 * `status --json`.
 */
const healthTopics: Topics = Object.assign(
  { services: servicesTopic },
  ...layers.map(({ health }) => health),
);

/** With those that only `status` has, lowest layer first, so that a cause precedes its effects. */
export const statusTopics: Topics = layers
  .flatMap(({ health, status }) => [
    ...Object.entries(health ?? {}),
    ...Object.entries(status ?? {}),
  ])
  .reduce<Topics>(
    (all, [name, topic]) => ({ ...all, [name]: all[name] ? joined(all[name], topic) : topic }),
    { services: servicesTopic },
  );

function joined(main: Topic, addition: Topic): Topic {
  return {
    questions: (site, host) => ({
      ...main.questions(site, host),
      ...addition.questions(site, host),
    }),

    evaluate(survey) {
      const verdict = main.evaluate(survey);
      const { problems, notes = [] } = addition.evaluate(survey);
      return {
        ...verdict,
        problems: [...verdict.problems, ...problems],
        notes: [...(verdict.notes ?? []), ...notes],
      };
    },
  };
}

/** A problem as a command sees it that waits for a healthy site. */
export interface HealthProblem {
  /** "hosts", or the name of a topic. */
  readonly topic: string;
  readonly severity: Severity;
  /** It stays the same for as long as the problem lasts. */
  readonly text: string;
}

export function healthQuestions(site: Site, host: Host): Questions {
  return Object.assign(
    {},
    ...Object.values(healthTopics).map((topic) => topic.questions(site, host)),
  );
}

/**
 * Is the site healthy? One round trip to each host that is declared present.
 * @returns no problem if it is
 */
export async function checkHealth(
  stack: string,
  site: Site,
  env: NodeJS.ProcessEnv,
): Promise<HealthProblem[]> {
  const answers = await askHosts(site.hosts, (host) => healthQuestions(site, host), env);
  return healthProblems({ stack, site, now: new Date(), ...answers });
}

/** What could not be checked is blocking, because nobody knows that it works. */
export function healthProblems(survey: Survey): HealthProblem[] {
  const ofHosts = [
    ...survey.unreachable.map(({ host }) => `${host.name}: cannot be reached`),
    ...survey.answered
      .filter(({ answers }) => !answers["services"])
      .map(({ host }) => `${host.name}: the health check has timed out`),
  ];
  const ofTopics = Object.entries(healthTopics)
    .filter(([, topic]) => appliesTo(survey.site, topic))
    .flatMap(([topic, { evaluate }]): HealthProblem[] => {
      const { summary, problems } = verdictOf(topic, evaluate, survey);
      if (summary === undefined) {
        // Without the hosts that serve them, web apps are down, but the rest of the site may be
        // fine.
        const severity = topic === "pages" ? "degraded" : "blocking";
        return [
          {
            topic,
            severity,
            text: `${topic}: ${problems[0]?.problem ?? "no host has reported its state"}`,
          },
        ];
      }
      return problems.flatMap((problem) =>
        problem.severity === undefined
          ? []
          : { topic, severity: problem.severity, text: textOf(problem) },
      );
    });
  return [
    ...ofHosts.map((text): HealthProblem => ({ topic: "hosts", severity: "blocking", text })),
    ...ofTopics,
  ];
}

/**
 * The text of a lesser problem stays the same, since `patch` compares it with those before a host's
 * turn.
 */
function textOf({ subject, problem, key, severity, timeouts = [] }: Problem): string {
  if (severity !== "blocking" || timeouts.length === 0) return key ?? `${subject}: ${problem}`;
  return `${subject}: unknown (timed out): ${problem}`;
}

export const isBlocking = ({ severity }: HealthProblem): boolean => severity === "blocking";

export const textsOf = (problems: readonly HealthProblem[]): string[] => [
  ...new Set(problems.map(({ text }) => text)),
];
