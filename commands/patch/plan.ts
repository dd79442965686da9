import {
  interruptionsOf,
  isPresent,
  quorumsOf,
  releasesPausedBy,
} from "../../components/site/health/duties";
import { type Host, isNode, type Site, withRole } from "../../inventory/site";
import type { Survey } from "./survey";

/** What happens to one host. */
export interface Turn extends Survey {
  /** Whether its pods have another node to go to. */
  readonly drains: boolean;
  /** What is unavailable while it reboots, in sentences. */
  readonly interruptions: readonly string[];
  /** The releases whose pods cannot leave it, and so pause from the drain on. */
  readonly paused: Site["releases"];
}

export interface PatchPlan {
  /** In order. */
  readonly turns: readonly Turn[];
  /** A sentence for each host that has something to do and must not be touched. */
  readonly refused: readonly string[];
}

export const isDue = ({ updates, restart }: Survey): boolean => updates.length + restart.length > 0;

/** Hosts that the site can do without come first, so that a bad update shows there. */
export function planPatch(site: Site, surveys: readonly Survey[]): PatchPlan {
  const due = surveys.filter(isDue);
  const rank = ({ host, interruptions, unfinished }: Turn) =>
    unfinished ? -1 : (interruptions.length > 0 ? 3 : 0) + quorumsOf(site, host).length;
  const turns = due
    .filter(({ host }) => refusalOf(site, host) === undefined)
    .map((survey) => ({
      ...survey,
      drains: drains(site, survey.host),
      interruptions: interruptionsOf(site, survey.host),
      paused: releasesPausedBy(site, survey.host),
    }))
    .sort((left, right) => rank(left) - rank(right));
  return { turns, refused: due.flatMap(({ host }) => refusalOf(site, host) ?? []) };
}

/** Updates can wait, so they never use up the last of a quorum's redundancy. */
function refusalOf(site: Site, host: Host): string | undefined {
  for (const { of, members } of quorumsOf(site, host)) {
    const away = members.find((member) => !isPresent(member));
    if (away !== undefined)
      return `${host.name}: left out, since ${of} is without ${away.name} already; bring that back, or remove it from the inventory`;
  }
  return undefined;
}

function drains(site: Site, host: Host): boolean {
  const others = withRole(site, "worker").filter(({ name }) => name !== host.name);
  return isNode(host) && others.some(isPresent);
}
