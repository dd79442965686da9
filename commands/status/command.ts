import { setTimeout as sleep } from "node:timers/promises";
import {
  type HostAnswers,
  type Probe,
  type Questions,
  type Survey,
  TIMEOUT_SECONDS,
} from "../../components/common/health-topic";
import { askHosts } from "../../components/site/health/survey";
import type { Host } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import { examineReleases } from "../examine-releases";
import type { Command, CommandContext } from "../run";
import { siteOfStack } from "../stack-site";
import { renderReport } from "./render";
import { failingReleases, planQuestions, type Report, reportOf, timeoutsOf } from "./report";

const WATCH_SECONDS = 30;
const CLEAR_SCREEN = "\x1b[H\x1b[2J";

const usage = `${command("status", "[--stack STACK] [--json] [--watch]")}

Lists the problems that need your attention with their remedies, and then the state of each host and layer.
It changes nothing, and checks neither your router and DNS nor the files in the backups. The exit status is 1 after a
problem (!!), but not after a note (--) or an unknown state (?).

  --json    one line with site, time, exposure, and
              attention, notes   lists of subject, problem, advice and perhaps log
              hosts              a list of name, state (up, unreachable, offline, stopped), and where known upSince,
                                 load, memory, disks, celsius, updates, restart and clock
              layers             by name: state (ok, attention, unknown, absent) and summary
  --watch   repeat every ${WATCH_SECONDS} seconds, until Ctrl-C. With --json, a failed round has only error`;

export interface StatusArgs {
  readonly stack: string;
  readonly json: boolean;
  readonly watch: boolean;
}

/** @throws UsageError */
export function parseStatus(line: readonly string[]): StatusArgs {
  const flag = { type: "boolean" } as const;
  const { stack, values, positionals } = parseStackLine(line, { json: flag, watch: flag });
  if (positionals.length > 0)
    throw new UsageError(`status shows the whole site; leave out ${positionals.join(" ")}`);
  return { stack, json: values.json ?? false, watch: values.watch ?? false };
}

/** How the command gets and prints its reports. */
export interface Screen {
  readonly look: () => Promise<Report>;
  readonly say: (text: string) => void;
  readonly isTerminal: boolean;
  readonly pause: (seconds: number) => Promise<void>;
}

/** @returns whether nothing needs a person; never while it watches */
export async function showStatus({ json, watch }: StatusArgs, screen: Screen): Promise<boolean> {
  const render = (report: Report) => (json ? JSON.stringify(report) : renderReport(report));
  const show = (text: string) =>
    screen.say(watch && !json && screen.isTerminal ? CLEAR_SCREEN + text : text);
  const first = await screen.look();
  show(render(first));
  if (!watch) return first.attention.length === 0;
  // A screen on the wall outlives an inventory that somebody is just editing.
  const excuse = ({ message }: Error) => (json ? JSON.stringify({ error: message }) : message);
  for (;;) {
    await screen.pause(WATCH_SECONDS);
    show(await screen.look().then(render, excuse));
  }
}

async function look(stack: string, context: CommandContext): Promise<Report> {
  const site = siteOfStack(stack, context);
  const answers = await askHosts(site.hosts, (host) => planQuestions(site, host), context.env);
  const survey = await repeatTimeouts(
    { stack, site, now: new Date(), ...answers },
    (hosts, questionsOf, seconds) => askHosts(hosts, questionsOf, context.env, seconds),
  );
  const hosts = survey.answered.map(({ host }) => host);
  const examinations = await examineReleases(site, failingReleases(survey), hosts, context.env);
  return reportOf({ ...survey, examinations });
}

export const statusCommand: Command<StatusArgs> = {
  usage,
  unattended: true,
  parse: parseStatus,
  work: (args, context) =>
    showStatus(args, {
      look: () => look(args.stack, context),
      say: context.say,
      isTerminal: process.stdout.isTTY,
      pause: (seconds) => sleep(seconds * 1000),
    }),
};

type Ask = (
  hosts: readonly Host[],
  questionsOf: (host: Host) => Questions,
  seconds: number,
) => Promise<Pick<Survey, "answered">>;

/**
 * After one timeout, it is unknown whether something is down or only busy. So these probes run
 * again, without the load of the others and with twice the time.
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
