import { type Disk, parseDisks, shortagesOf } from "../../components/common/disks";
import type { HostAnswers, Problem, Questions, Survey } from "../../components/common/health-topic";
import type { Host } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { shellScripts } from "../../provider/shell-file";
import { rows } from "../../provider/text";
import { DAY_SECONDS, duration, percent } from "../../components/common/units";

/** A host's line. What it has not reported is absent. */
export interface HostStatus {
  readonly name: string;
  readonly state: "up" | "unreachable" | "offline" | "stopped";
  /** ISO 8601. */
  readonly upSince?: string;
  /** Average of five minutes. */
  readonly load?: number;
  readonly memory?: { readonly totalBytes: number; readonly usedPercent: number };
  readonly disks?: readonly Disk[];
  readonly celsius?: number;
  readonly updates?: { readonly all: number; readonly security: number; readonly ageDays: number };
  /** Why it has to restart; empty if it need not. */
  readonly restart?: readonly string[];
  /** It is at least so far ahead of the workstation, or behind if that is negative. */
  readonly clock?: { readonly synchronised: boolean; readonly aheadSeconds: number };
}

const MEMORY_PERCENT = 95;
/** As for the alert TooHot. */
const HOT_CELSIUS = 80;
/** Well before the minute at which a preview refuses the host. */
const CLOCK_SECONDS = 10;
/** Users who patch once a month never see this. */
const LISTS_DAYS = 35;

const statusScript = shellScripts(__dirname, "hosts.sh");

/** For every host. */
export const hostQuestions: Questions = {
  machine: { text: statusScript("report_machine") },
  disks: { text: statusScript("report_disks") },
  smart: { text: statusScript("report_smart") },
  updates: { text: statusScript("report_updates") },
  restart: { text: statusScript("report_restart") },
};

export function hostStatus({ name, state }: Host, { answered }: Survey): HostStatus {
  const found = answered.find(({ host }) => host.name === name);
  if (found === undefined) return { name, state: state === "present" ? "unreachable" : state };
  const { disks, restart } = found.answers;
  return {
    name,
    state: "up",
    ...machineOf(found),
    ...(disks && { disks: parseDisks(disks.facts["disks"]) }),
    ...updatesOf(found),
    ...(restart && { restart: rows(restart.facts["restart"]) }),
  };
}

function machineOf({ answers, between: [before, after] }: HostAnswers): Partial<HostStatus> {
  const {
    now,
    uptime,
    load,
    memory = "",
    clock = "",
    temperatures,
  } = answers["machine"]?.facts ?? {};
  if (uptime === undefined) return {};
  const bytes = (name: string) => 1024 * Number(new RegExp(`${name}: +(\\d+)`).exec(memory)?.[1]);
  const totalBytes = bytes("MemTotal");
  const degrees = rows(temperatures).map((text) => Math.round(Number(text) / 1000));
  // It has read its clock at some moment in between: a slow answer is not a wrong clock.
  const nearest = Math.min(Math.max(Number(now), Math.floor(before)), Math.ceil(after));
  return {
    upSince: new Date(Math.round(before - Number(uptime)) * 1000).toISOString(),
    load: Number(load),
    memory: { totalBytes, usedPercent: percent(totalBytes - bytes("MemAvailable"), totalBytes) },
    ...(degrees.length > 0 && { celsius: Math.max(...degrees) }),
    clock: {
      synchronised: /,(Normal|\w+ second)$/.test(clock),
      aheadSeconds: Number(now) - nearest,
    },
  };
}

function updatesOf({ answers, between: [, now] }: HostAnswers): Partial<HostStatus> {
  const { updates, listed } = answers["updates"]?.facts ?? {};
  if (updates === undefined) return {};
  const all = rows(updates);
  const security = all.filter((row) => row.endsWith(" security")).length;
  const ageDays = Math.max(0, Math.floor((now - Number(listed)) / DAY_SECONDS));
  return { updates: { all: all.length, security, ageDays } };
}

/** Hosts that do not answer. */
export function outages({ stack, answered, unreachable }: Survey): Problem[] {
  if (
    answered.length === 0 &&
    unreachable.length > 1 &&
    unreachable.every(({ silent }) => silent)
  ) {
    const advice = `See that this workstation is in its network. If it is off, \`${command("power", `on --stack ${stack}`)}\` switches it on.`;
    return [{ subject: "site", problem: "no host answers", advice }];
  }
  return unreachable.map(({ host, reason, silent }) => ({
    subject: host.name,
    problem: `cannot be reached: ${reason}`,
    advice: `${silent ? "Look at its power and network" : "Unless it is just starting, try `ssh` or its console"}. If it has to stay away, declare it \`state: offline\`.`,
  }));
}

/** Not the updates: on a small machine, apt may take longer than anybody wants to wait. */
export const lateQuestions = (answers: HostAnswers["answers"]): string[] =>
  Object.keys(answers).filter((name) => !answers[name] && name !== "updates");

/** What is wrong with a host that answers. */
export function hostProblems({ host, answers }: HostAnswers, survey: Survey): Problem[] {
  const { disks = [], memory, celsius = 0, clock } = hostStatus(host, survey);
  const found = disks.flatMap(shortagesOf);
  const add = (problem: string, advice: string) => found.push({ problem, advice });
  const late = lateQuestions(answers);
  if (late.length > 0)
    add(
      `timed out reporting: ${late.join(", ")}`,
      "It is overloaded, or a disk or mount hangs; look at `uptime` and `dmesg` there.",
    );
  if (answers["machine"]?.facts["readOnly"])
    add("its system disk is read-only", "`dmesg` there says why. Save its data before a restart.");
  for (const disk of rows(answers["smart"]?.facts["failing"]))
    add(`${disk} says that it fails`, "Save what is on this disk only, and replace it.");
  if (memory && memory.usedPercent >= MEMORY_PERCENT)
    add(
      `${memory.usedPercent}% of its memory are in use`,
      "Give it less to do; `ps -eo rss,comm --sort -rss | head` there shows what takes most.",
    );
  if (celsius > HOT_CELSIUS)
    add(`has ${celsius} °C`, "Clean its fan and let air through, or give it less to do.");
  const skew = clock && skewOf(clock);
  if (skew)
    add(
      `its clock is ${skew}, by this workstation's`,
      "`chronyc sources` there shows whether a time server answers; `chronyc makestep` then sets it.",
    );
  const { updates } = answers;
  if (updates && updates.code !== 0)
    add(
      `apt cannot list its updates: ${rows(updates.stderr).at(-1) ?? `exit code ${updates.code}`}`,
      "`apt-get -s upgrade` there says more.",
    );
  return found.map((problem) => ({ subject: host.name, ...problem }));
}

/** "3 minutes behind"; undefined if it is near enough. */
export function skewOf({ aheadSeconds }: { readonly aheadSeconds: number }): string | undefined {
  if (Math.abs(aheadSeconds) <= CLOCK_SECONDS) return undefined;
  return `${duration(Math.abs(aheadSeconds))} ${aheadSeconds > 0 ? "ahead" : "behind"}`;
}

/** What `patch` is for. Other updates than those for security can wait. */
export function upkeep(hosts: readonly HostStatus[], stack: string): Problem[] {
  const advice = `Run \`${command("patch", `--stack ${stack}`)}\`.`;
  const where = (problem: string, has: (host: HostStatus) => boolean) =>
    hosts.filter(has).map(({ name }) => ({ subject: name, problem, advice }));
  return [
    ...where("security updates are waiting", ({ updates }) => (updates?.security ?? 0) > 0),
    ...where("a restart is pending", ({ restart = [] }) => restart.length > 0),
    ...where(
      `nobody has looked for updates in ${LISTS_DAYS} days`,
      ({ updates }) => (updates?.ageDays ?? 0) >= LISTS_DAYS,
    ),
  ];
}
