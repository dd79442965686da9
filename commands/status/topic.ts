import { backupConstants } from "../../components/backups/live/places";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import type { Host, Site } from "../../inventory/site";
import type { Answer, Script } from "../../provider/kind";
import { shellScripts } from "../../provider/shell-file";

/** How long anything may take to answer: a host, a page, a mount, the cluster, Ceph. All wait at the same time. */
export const TIMEOUT_SECONDS = 10;

/** The functions of status.sh. */
export const statusScript = shellScripts(__dirname, "status.sh", {
  ...nodeConstants,
  ...backupConstants,
  TIMEOUT: TIMEOUT_SECONDS,
});

/** Scripts for one host, by a name that no other topic uses. */
export type Questions = Readonly<Record<string, Script>>;

/** What a host has answered. */
export interface Heard {
  readonly host: Host;
  /** By question; undefined for one that did not end in time. */
  readonly answers: Readonly<Record<string, Answer | undefined>>;
  /** The workstation's time before and after, in seconds since 1970. */
  readonly between: readonly [number, number];
}

/** A host that should have answered. */
export interface Unheard {
  readonly host: Host;
  readonly reason: string;
  /** Whether it gives no sign of life. */
  readonly silent: boolean;
}

/** One look at a site. Hosts that are declared away are in neither list. */
export interface Survey {
  readonly stack: string;
  readonly site: Site;
  readonly now: Date;
  readonly heard: readonly Heard[];
  readonly unheard: readonly Unheard[];
}

/** Something that needs a person. */
export interface Attention {
  readonly subject: string;
  readonly problem: string;
  readonly advice: string;
}

export interface Verdict {
  /** One line; undefined if no host that could tell has answered. */
  readonly summary: string | undefined;
  readonly attention: readonly Attention[];
  /** What may be intended, and so does not change the exit status. @default none */
  readonly notes?: readonly Attention[];
}

/** A line below the hosts. A site has it if it has a question for any host. */
export interface Topic {
  questions(site: Site, host: Host): Questions;
  judge(survey: Survey): Verdict;
}

export const unknown: Verdict = { summary: undefined, attention: [] };

/** The hosts that have got a question, each with its facts: none if it did not end in time. */
export function askedFor({ heard }: Survey, question: string) {
  return heard
    .filter(({ answers }) => question in answers)
    .map(({ host, answers }) => {
      const facts: Answer["facts"] = answers[question]?.facts ?? {};
      return { host, facts, answer: answers[question] };
    });
}

/** The advice for whatever a preview knows more about. It would stop at a host that does not answer. */
export function repairAdvice({ stack, unheard }: Survey): string {
  return unheard.length > 0
    ? `Bring back ${namesOf(unheard)} first.`
    : `\`pulumi preview --stack ${stack}\` says more, and what \`pulumi up\` would repair.`;
}

export const namesOf = (some: readonly { readonly host: Host }[]): string =>
  some.map(({ host }) => host.name).join(", ");
