import type { Host, Site } from "#inventory/site";
import { askHosts } from "./survey";
import {
  appliesTo,
  type Problem,
  type Questions,
  type Severity,
  type Survey,
  verdictOf,
} from "./topic";
import { cluster } from "./topics/cluster";
import { mesh } from "./topics/mesh";
import { services } from "./topics/services";
import { storage } from "./topics/storage";
import { webApps } from "./topics/web-apps";

/** The topics that decide whether a site works, lowest layer first, by their names in `status --json`. */
export const healthTopics = { mesh, services, cluster, storage, pages: webApps };

/** A problem as a command sees it that waits for a healthy site. */
export interface HealthProblem {
  readonly topic: "hosts" | keyof typeof healthTopics;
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

/** Is the site healthy? One round trip to each host that is declared present. @returns no problem if it is */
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
    .flatMap(([name, { judge }]): HealthProblem[] => {
      const topic = name as keyof typeof healthTopics;
      const { summary, problems } = verdictOf(topic, judge, survey);
      if (summary === undefined) {
        // Without the hosts that serve them, web apps are down, but the rest of the site may be fine.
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

/** The text of a lesser problem stays the same, since `patch` compares it with those before a host's turn. */
function textOf({ subject, problem, key, severity, timeouts = [] }: Problem): string {
  if (severity !== "blocking" || timeouts.length === 0) return key ?? `${subject}: ${problem}`;
  return `${subject}: unknown (timed out): ${problem}`;
}

export const isBlocking = ({ severity }: HealthProblem): boolean => severity === "blocking";

export const textsOf = (problems: readonly HealthProblem[]): string[] => [
  ...new Set(problems.map(({ text }) => text)),
];
