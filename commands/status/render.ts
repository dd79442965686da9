import { printable, table } from "../table";
import { type HostStatus, skewOf } from "./hosts";
import type { Attention, Report } from "./report";
import { counted, size } from "../../components/common/units";

const HEAD = ["host", "up since", "load", "memory", "disks", "temp", "updates", "restart", "clock"];
const MARKS = { ok: "ok", attention: "!!", unknown: "?", absent: "-" };
/** The fullest ones; --json has all. */
const DISKS = 2;

/** The screen, with times in the workstation's zone. */
export function renderReport(report: Report): string {
  const { site, time, attention, notes, hosts, layers } = report;
  const needs = merged(attention);
  const verdict =
    needs.length === 0 ? "nothing needs you" : `${counted(needs.length, "thing")} to see to`;
  const lines = [
    `${site}, ${localTime(time)}: ${verdict}`,
    ...(needs.length > 0 ? [""] : []),
    ...needs.flatMap(({ subject, problem, advice, log = [] }) => [
      `!! ${subject}: ${problem}`,
      ...log.map((line) => `   ${line}`),
      `   ${advice}`,
    ]),
    "",
    ...table([HEAD, ...hosts.map(cellsOf)]),
    "",
    ...table(
      Object.entries(layers).map(([name, { state, summary }]) => [name, MARKS[state], summary]),
    ),
    ...exposureLines(report),
    ...(notes.length > 0 ? [""] : []),
    ...notes.flatMap(({ subject, problem, advice }) => [
      `-- ${subject}: ${problem}`,
      `   ${advice}`,
    ]),
  ];
  return lines.map(printable).join("\n");
}

function exposureLines({ exposure }: Report): string[] {
  const rows = Object.entries(exposure).map(([where, { purpose, login, forwardTo }]) => [
    where,
    login ? "yes" : "no",
    forwardTo ? `${purpose}, forwarded to ${forwardTo}` : purpose,
  ]);
  return rows.length === 0
    ? []
    : ["", ...table([["open to the internet", "login", "for"], ...rows])];
}

/** What several subjects have is said once. */
function merged(attention: readonly Attention[]): Attention[] {
  const groups = new Map<string, Attention>();
  for (const problem of attention) {
    const key = `${problem.problem}\n${problem.advice}`;
    const before = groups.get(key);
    groups.set(
      key,
      before ? { ...problem, subject: `${before.subject}, ${problem.subject}` } : problem,
    );
  }
  return [...groups.values()];
}

function cellsOf(host: HostStatus): string[] {
  const { name, state, upSince, load, memory, disks, celsius, updates, restart, clock } = host;
  if (state !== "up") return [name, state === "unreachable" ? state : `declared ${state}`];
  return [
    name,
    upSince && localTime(upSince),
    load?.toFixed(1),
    memory && `${memory.usedPercent}% of ${size(memory.totalBytes)}`,
    disks
      ?.toSorted((a, b) => b.usedPercent - a.usedPercent)
      .slice(0, DISKS)
      .map(
        ({ mountPoint, usedPercent }) =>
          `${mountPoint.replace(/^.{2,}(.{15})$/, "…$1")} ${usedPercent}%`,
      )
      .join(", "),
    celsius === undefined ? "-" : `${celsius} °C`,
    updates && `${updates.all}${updates.security > 0 ? ` (${updates.security} security)` : ""}`,
    restart && (restart.length > 0 ? "pending" : "no"),
    clock && (skewOf(clock) ?? (clock.synchronised ? "ok" : "no server")),
  ].map((cell) => cell ?? "?");
}

/** "2026-12-20 09:30" */
function localTime(iso: string): string {
  const time = new Date(iso);
  const shifted = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  return shifted.toISOString().slice(0, 16).replace("T", " ");
}
