import type { EngineEvent } from "@pulumi/pulumi/automation";
import type { Describers } from "#provider/description";
import { printable } from "../../table";
import { RunLines } from "./run-lines";
import { shownMessages, showStatusLine } from "./screen";

const now = () => Date.now() / 1000;

/** Shows a run while it goes on. */
export class StepDisplay {
  private readonly began = now();
  private describers: Promise<Describers> | undefined;
  private readonly run = new RunLines(() => (this.describers ??= loadDescribers()), shownMessages);
  private readonly timer = setInterval(() => this.tick(), 1000);
  /** Keeps the lines in their order. */
  private shown = Promise.resolve();

  constructor(private readonly say: (line: string) => void) {}

  /** @param line of `pulumi up --json`; it may be cut off if the engine was killed */
  add(line: string): void {
    const arrival = now();
    this.shown = this.shown.then(async () => {
      if (!line.startsWith("{")) this.print(line.trim() === "" ? [] : [line]);
      else if (line.endsWith("}"))
        this.print(await this.run.linesOf(JSON.parse(line) as EngineEvent, arrival));
    });
  }

  async end(): Promise<void> {
    clearInterval(this.timer);
    await this.shown;
    showStatusLine("");
  }

  private tick(): void {
    if (!process.stdout.isTTY) return this.print(this.run.progressLines(now()));
    const idle = `Comparing the machines with the inventory: ${Math.round(now() - this.began)} s`;
    showStatusLine(this.run.statusLine(now()) ?? idle);
  }

  private print(lines: readonly string[]): void {
    if (lines.length > 0) showStatusLine("");
    for (const line of lines) this.say(printable(line));
  }
}

/** Only for the first change, since loading all kinds would slow down the start of Pulumi. */
async function loadDescribers(): Promise<Describers> {
  return (await import("#components/site/describers")).loadDescribers();
}
