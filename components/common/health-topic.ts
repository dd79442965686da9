import type { Host, Site } from "../../inventory/site";
import type { Answer, Script } from "../../provider/kind";
import type { Diagnosis } from "../releases/diagnosis/diagnose";

/**
 * The timeout of a host, a web app, a mount, the cluster and Ceph. All of them are queried at the
 * same time.
 */
export const TIMEOUT_SECONDS = 10;

/**
 * Scripts for one host, by a name that no other topic uses. They run in parallel, so one that hangs
 * hides only its own facts. `$seconds` is their timeout.
 */
export type Questions = Readonly<Record<string, Script>>;

/** What a host has answered. */
export interface HostAnswers {
  readonly host: Host;
  /** By question; undefined for one that timed out. */
  readonly answers: Readonly<Record<string, Answer | undefined>>;
  /** The workstation's time before and after, in seconds since 1970. */
  readonly between: readonly [number, number];
}

/** A host that should have answered. */
export interface UnreachableHost {
  readonly host: Host;
  readonly reason: string;
  /** Whether it gives no sign of life. */
  readonly silent: boolean;
}

/**
 * The answers of all hosts at one moment. Hosts declared `offline` or `stopped` are in neither
 * list.
 */
export interface Survey {
  readonly stack: string;
  readonly site: Site;
  readonly now: Date;
  readonly answered: readonly HostAnswers[];
  readonly unreachable: readonly UnreachableHost[];
  /** By release, for those with a problem. @default absent: they were not examined */
  readonly examinations?: ReadonlyMap<string, Examination>;
}

/** A closer look at a release. */
export interface Examination {
  /** Empty if all its pods are ready. */
  readonly diagnoses: readonly Diagnosis[];
  /** The last log lines of its containers, each under a heading; undefined if it has no pod. */
  readonly logs: readonly string[] | undefined;
}

/**
 * What a problem means for maintenance.
 * - `blocking`: the platform has lost a part or its redundancy, so no host may be taken down for
 *   routine work.
 * - `degraded`: an application or an ordinary service does not work. This stops maintenance only if
 *   it is new, since an application that has been broken for weeks must not keep security updates
 *   away.
 * - `starting`: like `degraded`, for a pod that has a node and may become ready by itself.
 */
export type Severity = "blocking" | "degraded" | "starting";

/** A question to one host. */
export interface Probe {
  readonly host: Host;
  readonly question: string;
  /** The part of the answer that is meant. @default all of it */
  readonly fact?: string;
}

/** Something that is wrong with a site. */
export interface Problem {
  readonly subject: string;
  readonly problem: string;
  readonly advice: string;
  /** Log lines that may show the cause, under a heading. @default none */
  readonly log?: readonly string[];
  /** The release whose examination would say more. @default absent: none */
  readonly release?: string | undefined;
  /** @default absent: it has no bearing on maintenance, like a disk that is filling up */
  readonly severity?: Severity;
  /**
   * `status` does not list it, because it is likely to pass by itself, or because another problem
   * covers it.
   */
  readonly unlisted?: true;
  /**
   * A description that stays the same for as long as the problem lasts. @default "subject: problem"
   */
  readonly key?: string;
  /**
   * The probes behind it that have timed out. After one timeout, it is unknown whether the problem
   * is real. @default none
   */
  readonly timeouts?: readonly Probe[];
}

export interface Verdict {
  /** One line; undefined if none of the hosts that could know has answered. */
  readonly summary: string | undefined;
  readonly problems: readonly Problem[];
  /** Whether a part could not be checked in time. @default false */
  readonly incomplete?: boolean;
  /** What may be intended, and so does not change the exit status. @default none */
  readonly notes?: readonly Problem[];
}

/**
 * One subject of the health check, and one line of `status`. A site has it if it has a question for
 * any host.
 */
export interface Topic {
  questions(site: Site, host: Host): Questions;
  evaluate(survey: Survey): Verdict;
}

/** By the names of their lines in `status`. */
export type Topics = Readonly<Record<string, Topic>>;

/** What a topic returns that only adds to the line of another. */
export const additional = (
  problems: readonly Problem[],
  notes: readonly Problem[] = [],
): Verdict => ({
  summary: undefined,
  problems,
  notes,
});

/**
 * Evaluates a topic. A broken daemon may answer anything, which must not cost the other topics'
 * results.
 */
export function verdictOf(subject: string, evaluate: Topic["evaluate"], survey: Survey): Verdict {
  try {
    return evaluate(survey);
  } catch (error) {
    const problem = `an answer cannot be read: ${(error as Error).message}`;
    return { summary: undefined, problems: [{ subject, problem, advice: repairAdvice(survey) }] };
  }
}

export const appliesTo = (site: Site, topic: Topic): boolean =>
  site.hosts.some((host) => Object.keys(topic.questions(site, host)).length > 0);

export const unknown: Verdict = { summary: undefined, problems: [] };

/** The hosts that were asked a question, each with its facts: none if it timed out. */
export function askedFor({ answered }: Survey, question: string) {
  return answered
    .filter(({ answers }) => question in answers)
    .map(({ host, answers }) => {
      const facts: Answer["facts"] = answers[question]?.facts ?? {};
      return { host, question, facts, answer: answers[question] };
    });
}

/** The exit codes of curl, of `timeout` and of `timeout -s KILL`. */
const TIMEOUT_CODES = [28, 124, 137];

export const hasTimedOut = ({ answer }: { readonly answer: Answer | undefined }): boolean =>
  answer === undefined || TIMEOUT_CODES.includes(answer.code);

/**
 * The advice for whatever a preview knows more about. It would stop at a host that does not answer.
 */
export function repairAdvice({ stack, unreachable }: Survey): string {
  return unreachable.length > 0
    ? `Bring back ${namesOf(unreachable)} first.`
    : `\`npx croft preview --stack ${stack}\` says more, and what \`npx croft up\` would repair.`;
}

export const namesOf = (some: readonly { readonly host: Host }[]): string =>
  some.map(({ host }) => host.name).join(", ");
