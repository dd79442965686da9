import { setTimeout as sleep } from "node:timers/promises";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import type { Reader } from "../../provider/kind";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { readingSite, type SiteContext } from "../site";
import { printable } from "../table";
import type { LogLine } from "./formats";
import { type Source, sourcesOf } from "./sources";

const defaults = { since: "1h", tail: "10000" };
const POLL_SECONDS = 2;

const usage = `${command("logs", "RELEASE[/CONTAINER]|HOST [--stack STACK] [--since TIME] [--tail LINES] [--follow] [--direct]")}

Prints the logs of a release or one of its containers, or the journal of a host, with times in UTC. They come from
VictoriaLogs on a site with \`monitoring.logs\`, and otherwise from what the hosts still have.

  --since TIME   how far back to go, such as 90s, 30m, 12h or 2d; the default is ${defaults.since}
  --tail LINES   print only so many of the last lines; the default is ${defaults.tail}
  --follow       go on printing new lines until Ctrl-C
  --direct       read the hosts themselves, also on a site with VictoriaLogs`;

interface LogsArgs {
  readonly stack: string;
  readonly name: string;
  readonly sinceSeconds: number;
  readonly tail: number;
  readonly follow: boolean;
  readonly direct: boolean;
}

const secondsPer: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86400 };

/** @throws UsageError */
export function parseLogs(line: readonly string[]): LogsArgs {
  const [flag, text] = [{ type: "boolean" }, { type: "string" }] as const;
  const { stack, values, positionals } = parseStackLine(line, {
    since: text,
    tail: text,
    follow: flag,
    direct: flag,
  });
  const [name, ...others] = positionals;
  if (name === undefined || others.length > 0)
    throw new UsageError(
      `name one release or host, as in \`${command("logs", `wiki --stack ${stack}`)}\``,
    );
  const { since = defaults.since, tail = defaults.tail, follow = false, direct = false } = values;
  const [, count, unit] = /^([1-9]\d{0,3})([smhd])$/.exec(since) ?? [];
  if (unit === undefined)
    throw new UsageError(`--since ${since} is not a duration; write one like 90s, 30m, 12h or 2d`);
  if (!/^[1-9]\d{0,5}$/.test(tail))
    throw new UsageError(
      `--tail ${tail} is not a number of lines from 1 to 999999; write one like 100`,
    );
  return {
    stack,
    name,
    sinceSeconds: Number(count) * secondsPer[unit]!,
    tail: Number(tail),
    follow,
    direct,
  };
}

/** Reads one source, each time from where it stopped. */
export class LogReader {
  private until = "";

  constructor(
    private readonly source: Source,
    private readonly args: Pick<LogsArgs, "sinceSeconds" | "follow">,
    private readonly hosts: Reader,
  ) {}

  /** @returns at least the last `limit` lines @throws Error with the host's name */
  async next(limit: number): Promise<LogLine[]> {
    const { host, script, parse, lagSeconds } = this.source;
    const vars = {
      ...script.vars,
      from: this.until,
      since: String(this.args.sinceSeconds),
      lag: String(this.args.follow ? lagSeconds : 0),
      limit: String(limit),
    };
    const { code, facts, stderr } = await this.hosts.probe(accessOf(host), { ...script, vars });
    if (code !== 0) throw new Error(`${host.name}: ${stderr.trim()}`);
    // With sudo, each poll would find the lines that the last one has caused.
    const hidesSudo = this.until !== "" && host.user !== "root";
    this.until = facts["until"]!;
    const end = BigInt(this.until) * 1_000_000_000n;
    return parse(facts["lines"] ?? "").filter(
      ({ time, source }) => time < end && !(hidesSudo && source === "sudo"),
    );
  }
}

export function renderLine({ time, source, message }: LogLine): string {
  const start = `${new Date(Number(time / 1_000_000n)).toISOString()} ${printable(source)} `;
  return message
    .trimEnd()
    .split("\n")
    .map((line) => start + printable(line))
    .join("\n");
}

/** The standard output may be a file or a filter. */
const note = (text: string) => void process.stderr.write(`${text}\n`);

async function printLogs(args: LogsArgs, context: SiteContext): Promise<boolean> {
  const sources = sourcesOf(context.site, args.name, args.direct);
  const readers = sources.map((source) => new LogReader(source, args, context.session));
  const advice = sources[0]?.script.vars?.["query"]
    ? "; add --direct to read the hosts themselves"
    : "";
  // A filter such as `head` has seen enough.
  process.stdout.on("error", () => process.exit(0));
  const reported = new Set<string>();
  for (let limit = args.tail; ; limit = Number(defaults.tail)) {
    // The logs of the other nodes are worth having when one is down.
    const answers = await Promise.allSettled(readers.map((reader) => reader.next(limit + 1)));
    const lines = answers
      .flatMap((answer) => (answer.status === "fulfilled" ? answer.value : []))
      .sort((a, b) => Number(a.time - b.time));
    for (const line of lines.slice(-limit)) context.say(renderLine(line));
    if (lines.length > limit)
      note(`These are only the last ${limit} lines; --tail raises the limit.`);
    for (const answer of answers) {
      const text =
        answer.status === "rejected" && `logs: ${(answer.reason as Error).message}${advice}`;
      if (text && !reported.has(text)) note(text);
      if (text) reported.add(text);
    }
    if (!args.follow) {
      if (lines.length === 0 && reported.size === 0)
        note("There are no lines in this time; --since goes further back.");
      return reported.size === 0;
    }
    await sleep(POLL_SECONDS * 1000);
  }
}

export const logsCommand: Command<LogsArgs> = {
  usage,
  unattended: true,
  parse: parseLogs,
  work: readingSite(printLogs),
};
