import { receiverNotes } from "../../components/addons/monitoring/health";
import {
  appliesTo,
  askedFor,
  type Probe,
  type Problem,
  type Questions,
  type Survey,
  type Topic,
  type Verdict,
  verdictOf,
} from "../../components/common/health-topic";
import { planExposure } from "../../components/site/exposure";
import type { Exposure } from "../../components/outputs";
import { statusTopics } from "../../components/site/health/check";
import type { Host, Site } from "../../inventory/site";
import { findHazards, hazardsProbe } from "./hazards/hazards";
import {
  hostProblems,
  hostQuestions,
  type HostStatus,
  hostStatus,
  lateQuestions,
  outages,
  upkeep,
} from "./hosts";

/** A problem as `status` prints it. */
export type Attention = Pick<Problem, "subject" | "problem" | "advice" | "log">;

export interface LayerStatus {
  readonly state: "ok" | "attention" | "unknown" | "absent";
  readonly summary: string;
}

/** The state of a site, as `--json` prints it. */
export interface Report {
  readonly site: string;
  /** ISO 8601. */
  readonly time: string;
  readonly attention: readonly Attention[];
  /** What may be intended. */
  readonly notes: readonly Attention[];
  readonly hosts: readonly HostStatus[];
  readonly layers: Readonly<Record<string, LayerStatus>>;
  /** What the inventory opens to the internet. */
  readonly exposure: Exposure;
}

/** All that a host is asked. */
export function planQuestions(site: Site, host: Host): Questions {
  const ofTopics = Object.values(statusTopics).map((topic) => topic.questions(site, host));
  return Object.assign({ hazards: hazardsProbe(site, host) }, hostQuestions, ...ofTopics);
}

/** The probes whose timeout would be reported as a problem. */
export function timeoutsOf(survey: Survey): Probe[] {
  return [
    ...survey.answered.flatMap(({ host, answers }) =>
      lateQuestions(answers).map((question) => ({ host, question })),
    ),
    ...Object.entries(statusTopics)
      .filter(([, topic]) => appliesTo(survey.site, topic))
      .flatMap(([name, { evaluate }]) => verdictOf(name, evaluate, survey).problems)
      .flatMap(({ timeouts = [] }) => timeouts),
  ];
}

/** The names of the releases whose pods, web apps or last change would be reported. */
export function failingReleases(survey: Survey): string[] {
  const names = Object.entries(statusTopics)
    .filter(([, topic]) => appliesTo(survey.site, topic))
    .flatMap(([name, { evaluate }]) => verdictOf(name, evaluate, survey).problems)
    .flatMap(({ release, unlisted }) => (unlisted || release === undefined ? [] : release));
  return [...new Set(names)];
}

export function reportOf(survey: Survey): Report {
  const { site, stack, now, answered } = survey;
  const hosts = site.hosts.map((host) => hostStatus(host, survey));
  const layers = Object.entries(statusTopics).map(([name, topic]) => ({
    name,
    ...layerOf(name, topic, survey),
  }));
  return {
    site: site.name,
    time: now.toISOString(),
    attention: [
      ...outages(survey),
      ...answered.flatMap((reply) => hostProblems(reply, survey)),
      ...layers.flatMap(({ attention }) => attention),
      ...verdictOf("hazards", hazardsOf, survey).problems,
      ...upkeep(hosts, stack),
    ],
    notes: [...layers.flatMap(({ notes }) => notes), ...receiverNotes(site)],
    hosts,
    layers: Object.fromEntries(
      layers.map(({ name, state, summary }) => [name, { state, summary }]),
    ),
    exposure: planExposure(site),
  };
}

function layerOf(
  name: string,
  topic: Topic,
  survey: Survey,
): LayerStatus & Pick<Report, "attention" | "notes"> {
  if (!appliesTo(survey.site, topic))
    return { state: "absent", summary: "not in the inventory", attention: [], notes: [] };
  const { summary, problems, incomplete, notes = [] } = verdictOf(name, topic.evaluate, survey);
  const attention = problems
    .filter(({ unlisted }) => !unlisted)
    .map(({ subject, problem, advice, log = [] }) => ({
      subject,
      problem,
      advice,
      ...(log.length > 0 && { log }),
    }));
  if (summary === undefined)
    return { state: "unknown", summary: "no host has reported it", attention, notes };
  const state = attention.length > 0 ? "attention" : incomplete ? "unknown" : "ok";
  return { state, summary, attention, notes };
}

function hazardsOf(survey: Survey): Verdict {
  const answers = askedFor(survey, "hazards").filter(({ answer }) => answer);
  const facts = Object.fromEntries(answers.map(({ host, facts }) => [host.name, facts]));
  return { summary: undefined, problems: findHazards(survey.site, facts, survey.now) };
}
