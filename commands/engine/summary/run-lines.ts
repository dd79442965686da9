/** Turns the events of a run into a line for each step that changes something. */
import type { DiagnosticEvent, EngineEvent, StepEventMetadata } from "@pulumi/pulumi/automation";
import type { Describers } from "#provider/description";
import { describeStep } from "./describe";
import { titleOf } from "./entries";
import {
  ignored,
  isChange,
  isLasting,
  isOfKind,
  isOrigin,
  pathsOf,
  type Step,
  stepOf,
} from "./events";
import { renderMessage } from "./render";

/** A shorter step gets neither progress nor its duration. */
const longSeconds = 5;
/** After this long without a line, a step gets one even if it has nothing new to say. */
const reminderSeconds = 30;

interface Running {
  /** "release wiki" */
  readonly title: string;
  readonly sentence: string;
  readonly sign: string;
  /** In seconds, like all times here. */
  readonly began: number;
  status: string | undefined;
  lastLine: number;
  /** Its statuses that have had a line, without their numbers. */
  readonly shown: Set<string>;
}

const signs: Partial<Record<Step["op"], string>> = { create: "+", delete: "-" };

export class RunLines {
  private readonly running = new Map<string, Running>();
  private readonly refreshed = new Map<string, string[]>();
  /** By URN, the messages of the severity "info" that have come before a step. */
  private readonly notes = new Map<string, DiagnosticEvent[]>();
  private hasFailed = false;
  private readonly planned = new Set<string>();

  /** @param shownMessages are left out, unless they are errors. It adds its own. */
  constructor(
    private readonly describers: () => Promise<Describers>,
    private readonly shownMessages: Set<string>,
  ) {}

  async linesOf(event: EngineEvent, now: number): Promise<string[]> {
    const { resourcePreEvent, resOutputsEvent, resOpFailedEvent, diagnosticEvent, summaryEvent } =
      event;
    if (resourcePreEvent) return this.begin(resourcePreEvent.metadata, now);
    if (resOutputsEvent) return this.finish(resOutputsEvent.metadata, now);
    if (resOpFailedEvent) this.running.delete(resOpFailedEvent.metadata.urn);
    if (diagnosticEvent) return this.note(diagnosticEvent);
    if (summaryEvent === undefined) return [];
    const counts = Object.entries(summaryEvent.resourceChanges ?? {})
      .sort(([left], [right]) => Number(left === "same") - Number(right === "same"))
      .map(
        ([op, count]) => `${count} ${op === "same" ? "unchanged" : `${op.replace(/e$/, "")}ed`}`,
      );
    return [
      `${this.hasFailed ? "The run has failed. " : ""}Resources: ${counts.join(", ") || "none"}, in ${summaryEvent.durationSeconds} s.`,
    ];
  }

  /** For a log: what is new about the long steps. */
  progressLines(now: number): string[] {
    return [...this.running.values()].flatMap((step) => {
      const shape = (step.status ?? "").replace(/\d+/g, "0");
      const isNew = step.status !== undefined && !step.shown.has(shape);
      if (now - step.lastLine < (isNew ? longSeconds : reminderSeconds)) return [];
      step.shown.add(shape);
      step.lastLine = now;
      return `  ${describeProgress(step, now)}`;
    });
  }

  /** For a terminal: the step that has been running longest; undefined if there is none. */
  statusLine(now: number): string | undefined {
    const [oldest, ...others] = this.running.values();
    return (
      oldest &&
      `${others.length > 0 ? `(${others.length} more) ` : ""}${describeProgress(oldest, now)}`
    );
  }

  private async begin(metadata: StepEventMetadata, now: number): Promise<string[]> {
    const { op, urn } = metadata;
    if (op === "refresh") return [];
    this.planned.add(urn);
    const notes = this.notes.get(urn) ?? [];
    this.notes.delete(urn);
    const others = isOfKind(metadata) ? [] : notes.flatMap((note) => this.once(note));
    const texts = isOfKind(metadata) ? notes.map(({ message }) => message.trim()) : [];
    // Of a replacement, the creation is the part that takes time.
    const step = stepOf(
      { ...metadata, op: op === "create-replacement" ? "create" : op },
      this.refreshed.get(urn),
      texts,
    );
    if (op === "replace" || ignored.includes(step.op) || !isChange(step)) return others;
    const { descriptions } = describeStep(step, await this.describers());
    const main = descriptions.find(({ details }) => details) ?? descriptions[0];
    if (main === undefined) return others;
    const { kind, name } = titleOf(main.subject, step);
    this.running.set(urn, {
      title: kind === "layer" ? name : `${kind} ${name}`,
      sentence: main.details?.join("; ") ?? `${main.verb} ${main.object}`,
      sign: (op !== "create-replacement" && signs[op]) || "~",
      began: now,
      status: undefined,
      lastLine: now,
      shown: new Set(),
    });
    return others;
  }

  private finish(metadata: StepEventMetadata, now: number): string[] {
    if (metadata.op === "refresh") this.refreshed.set(metadata.urn, pathsOf(metadata));
    const step = this.running.get(metadata.urn);
    if (step === undefined) return [];
    this.running.delete(metadata.urn);
    const seconds = Math.round(now - step.began);
    return [
      `${step.sign} ${step.title}: ${step.sentence}${seconds < longSeconds ? "" : ` (${seconds} s)`}`,
    ];
  }

  private note(diagnostic: DiagnosticEvent): string[] {
    const { urn = "", message, severity, ephemeral } = diagnostic;
    const step = this.running.get(urn);
    if (ephemeral && step) step.status = message.trim().replaceAll("\n", " ") || undefined;
    if (!isLasting(diagnostic) || isOrigin(message)) return [];
    if (severity !== "info" || !urn.includes("$") || this.planned.has(urn))
      return this.once(diagnostic);
    this.notes.set(urn, [...(this.notes.get(urn) ?? []), diagnostic]);
    return [];
  }

  private once(diagnostic: DiagnosticEvent): string[] {
    const text = renderMessage(diagnostic);
    this.hasFailed ||= diagnostic.severity === "error";
    if (this.shownMessages.has(text) || text === "error: update failed") return [];
    if (diagnostic.severity !== "error") this.shownMessages.add(text);
    return text.split("\n");
  }
}

const describeProgress = ({ title, status, sentence, began }: Running, now: number) =>
  `${title}, ${Math.round(now - began)} s: ${status ?? sentence}`;
