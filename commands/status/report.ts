import type { Host, Site } from "../../inventory/site";
import { findHazards, hazardsProbe } from "./hazards/hazards";
import { hostQuestions, type HostStatus, hostStatus, outages, troublesOf, upkeep } from "./hosts";
import {
  askedFor,
  type Attention,
  type Questions,
  repairAdvice,
  type Survey,
  type Topic,
  type Verdict,
} from "./topic";
import { addresses } from "./topics/addresses";
import { alerts } from "./topics/alerts";
import { backups } from "./topics/backups";
import { certificates } from "./topics/certificates";
import { cluster } from "./topics/cluster";
import { mesh } from "./topics/mesh";
import { pages } from "./topics/web-apps";
import { storage } from "./topics/storage";
import { volumes } from "./topics/volumes";

/** From the bottom up, so that a cause stands before what follows from it. */
const topics = { mesh, addresses, cluster, storage, volumes, pages, certificates, backups, alerts };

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
}

/** All that a host is asked. */
export function planQuestions(site: Site, host: Host): Questions {
  const ofTopics = Object.values(topics).map((topic) => topic.questions(site, host));
  return Object.assign({ hazards: hazardsProbe(site, host) }, hostQuestions, ...ofTopics);
}

export function reportOf(survey: Survey): Report {
  const { site, stack, now, heard } = survey;
  const hosts = site.hosts.map((host) => hostStatus(host, survey));
  const layers = Object.entries(topics).map(([name, topic]) => ({
    name,
    ...layerOf(name, topic, survey),
  }));
  return {
    site: site.name,
    time: now.toISOString(),
    attention: [
      ...outages(survey),
      ...heard.flatMap((one) => troublesOf(one, survey)),
      ...layers.flatMap(({ attention }) => attention),
      ...judged("hazards", hazardsOf, survey).attention,
      ...upkeep(hosts, stack),
    ],
    notes: layers.flatMap(({ notes = [] }) => notes),
    hosts,
    layers: Object.fromEntries(
      layers.map(({ name, state, summary }) => [name, { state, summary }]),
    ),
  };
}

function layerOf(name: string, topic: Topic, survey: Survey): LayerStatus & Verdict {
  const { site } = survey;
  if (site.hosts.every((host) => Object.keys(topic.questions(site, host)).length === 0))
    return { state: "absent", summary: "not in the inventory", attention: [] };
  const { summary, attention, notes = [] } = judged(name, topic.judge, survey);
  if (summary === undefined)
    return { state: "unknown", summary: "no host has told", attention, notes };
  return { state: attention.length > 0 ? "attention" : "ok", summary, attention, notes };
}

function hazardsOf(survey: Survey): Verdict {
  const told = askedFor(survey, "hazards").filter(({ answer }) => answer);
  const facts = Object.fromEntries(told.map(({ host, facts }) => [host.name, facts]));
  return { summary: undefined, attention: findHazards(survey.site, facts, survey.now) };
}

/** A broken program may answer anything, which must not cost the rest of the screen. */
function judged(subject: string, judge: Topic["judge"], survey: Survey): Verdict {
  try {
    return judge(survey);
  } catch (error) {
    const problem = `an answer cannot be read: ${(error as Error).message}`;
    return { summary: undefined, attention: [{ subject, problem, advice: repairAdvice(survey) }] };
  }
}
