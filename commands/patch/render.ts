import { describePause } from "../../components/site/health";
import { isDue, type Turn } from "./plan";
import type { Survey } from "./survey";

/** What a person should know about a host, whether it has a turn or not. */
export function renderRemarks(survey: Survey, security: boolean): string[] {
  const { host, stale, staying, unfinished } = survey;
  return [
    stale !== undefined && `updates may be missing, since a package list is old: ${stale}`,
    staying.length > 0 && `held or kept back, and not updated: ${staying.join(" ")}`,
    !unfinished && !isDue(survey) && (security ? "no security updates" : "no updates"),
  ].flatMap((text) => (text ? [`${host.name}: ${text}`] : []));
}

/** What is shown before the question. Hosts of a class mostly get the same updates, which are listed once. */
export function renderTurns(turns: readonly Turn[]): string[] {
  const lines = turns.flatMap((turn, n) => {
    const first = turns.find((other) => listOf(other).join() === listOf(turn).join())!;
    const isRepeated = first !== turn && turn.updates.length > 1;
    const when = turn.restart.length > 0 ? "while it restarts" : "if it restarts";
    const pause = turn.drains && describePause(turn.paused);
    const details = [
      ...(isRepeated ? [`the same as ${first.host.name}`] : listOf(turn)),
      ...turn.interruptions.map(
        (text) => `! ${text === pause ? "while it is drained" : when}, ${text}`,
      ),
    ];
    return [`${n + 1}. ${headOf(turn)}`, ...details.map((line) => `     ${line}`)];
  });
  return turns.some(({ drains }) => drains)
    ? [...lines, "An application with a single pod is unavailable until that pod runs again."]
    : lines;
}

function headOf({ host, drains, updates: { length }, restart }: Turn): string {
  const acts = [
    drains && "drain",
    length > 0 && `${length} ${length === 1 ? "update" : "updates"}`,
    restart.length > 0
      ? `restart (${restart.join("; ")})`
      : "restart only if an update asks for it",
  ];
  return `${host.name}: ${acts.filter(Boolean).join(", ")}`;
}

function listOf({ updates }: Turn): string[] {
  return updates.map(({ name, from = "(new)", to }) => `${name} ${from} -> ${to}`).sort();
}
