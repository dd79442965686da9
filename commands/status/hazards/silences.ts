import { inMesh, ports } from "#components/common/metrics-ports";
import type { Host } from "#inventory/site";
import { DAY_MILLISECONDS, dayOf, type Hazard, type Seen } from "./hazard";

/** An item of Alertmanager's /api/v2/silences. */
interface Silence {
  readonly id: string;
  readonly status: { readonly state: "pending" | "active" | "expired" };
  readonly startsAt: string;
  readonly endsAt: string;
  readonly matchers: readonly Matcher[];
}

interface Matcher {
  readonly name: string;
  readonly value: string;
  readonly isRegex: boolean;
  readonly isEqual: boolean;
}

/** The URL of a monitoring host's Alertmanager. */
export function alertmanagerOf(host: Host): string {
  return `http://${inMesh(host, ports.alertmanager)}`;
}

/**
 * Labels of an alert that nobody can have meant. What silences it silences all, but for those that
 * it names as exceptions.
 */
const UNHEARD_OF: Readonly<Record<string, string>> = {
  alertname: "Qzx",
  instance: "qzx",
  job: "qzx",
};

/** A weekend of work on the rack. */
const TOLERATED_MILLISECONDS = 2 * DAY_MILLISECONDS;

/** Long silences that name no alert and no host. */
export function broadSilences({ host, facts }: Seen): Hazard[] {
  return silencesOf(facts["silences"])
    .filter(({ status, matchers }) => status.state === "active" && matchers.every(matchesAny))
    .filter(
      (silence) =>
        Date.parse(silence.endsAt) - Date.parse(silence.startsAt) > TOLERATED_MILLISECONDS,
    )
    .map(({ id, endsAt }) => ({
      subject: "alerts",
      problem: `a silence covers all alerts, or nearly all, until ${dayOf(Date.parse(endsAt))}`,
      advice: `run \`amtool --alertmanager.url=${alertmanagerOf(host)} silence expire ${id}\` on ${host.name}`,
    }));
}

function silencesOf(text = ""): readonly Silence[] {
  try {
    const answer: unknown = JSON.parse(text);
    return Array.isArray(answer) ? (answer as Silence[]) : [];
  } catch {
    // An Alertmanager that does not answer is an outage, and no hazard.
    return [];
  }
}

function matchesAny({ name, value, isRegex, isEqual }: Matcher): boolean {
  const label = UNHEARD_OF[name] ?? "";
  try {
    return (isRegex ? new RegExp(`^(?:${value})$`).test(label) : value === label) === isEqual;
  } catch {
    // Syntax that only Go knows, such as (?i), is there to select something.
    return false;
  }
}
