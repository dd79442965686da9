import { appendFileSync, existsSync } from "node:fs";
import { expect } from "vitest";
import { rows } from "#provider/text";
import { SimulatedBorg } from "./simulated-borg";
import { type Actor, type Call, frozen } from "./simulated-host";
import { type Declaration, type Images, SimulatedSite } from "./simulated-site";

/**
 * In the order in which a user would run them again, each with about how many commands it runs, and
 * how many of those can stall.
 */
const lengths = {
  rollback: [80, 14],
  move: [62, 4],
  restore: [42, 13],
  upgrade: [85, 8],
  "bad migration": [75, 8],
  backup: [55, 8],
} as const;

export const operations = Object.keys(lengths) as (keyof typeof lengths)[];

export interface Planned {
  readonly operation: keyof typeof lengths;
  readonly fault: "none" | "kill" | "stall";
  /** How far the operation gets before its fault. */
  readonly percent: number;
}

const changing =
  /^(kubectl patch|curl (PATCH|DELETE)|borg (create|rename|delete|extract|prune)|mv|pulumi helm)/;
const stalling = /^(borg|mv|df) /;

/**
 * All that an operation may fail with: its fault, a bad version, and refusals that say what to do
 * first.
 */
const expectedErrors = [
  /\bkilled\b|has made no progress/,
  /Helm has timed out|it is not ready/,
  /an interrupted .* has left page stopped|of page is running|also upgrades page|is still on|has made no backup/,
  /^a move is unfinished|of page may be half written/,
];

/**
 * An application that writes rows to two volumes whenever it runs, the operations on it, and the
 * rules that they must keep.
 */
export class Sequence {
  private readonly site = new SimulatedSite({
    ...{
      "volumes/web/db/data/rows": "",
      "volumes/web/db/data/damage": "",
      "volumes/web/files/data/rows": "",
    },
    ...{ "node1/config": "", "node1/data/0": "", "croft-local/.keep": "" },
  });
  private readonly cluster = this.site.cluster;
  private readonly borg = new SimulatedBorg();
  private readonly log: string[] = [];
  private readonly faults = new Map<Actor, { fault: Planned["fault"]; left: number }>();
  private readonly changers: Actor[] = [];
  private readonly acknowledged: string[] = [];
  private unit: { actor: Actor; ended: Promise<unknown> } | undefined;
  private version = 1;
  /**
   * The last versions that have passed their check or were rolled back to, and where a rollback
   * goes from them.
   */
  private worked = this.cluster.images;
  private workedBefore = this.cluster.images;
  /**
   * What the migrations that have begun since would write. It differs from one start to the next,
   * since a version that has worked in between has accepted the earlier damage.
   */
  private attempts: string[] = [];

  constructor() {
    const { site, cluster } = this;
    const hasFolders = () =>
      ["db", "files"].every((volume) => existsSync(`${site.root}/${this.file(volume)}`));
    const isBad = () => cluster.images.migrate.includes("bad");
    cluster.isReady = () => hasFolders() && !isBad();
    cluster.onStart = () => {
      const { migrate } = cluster.images;
      const damage = `${migrate} at step ${this.log.length}`;
      if (![this.worked, this.workedBefore].some((images) => images.migrate === migrate))
        this.attempts.push(damage);
      if (isBad() && hasFolders()) this.append(this.file("db", "damage"), damage);
    };
    site.intercept = (call) => {
      if (call.line[1] === "guard" && !hasFolders()) throw new Error("a move is unfinished");
      return this.observe(call);
    };
  }

  /** Runs the operations at once, runs those that have failed once more, and checks the rules. */
  async play(round: readonly Planned[]): Promise<void> {
    const before = this.rowsOf("db");
    const known = this.acknowledged.length;
    const all = round.map((planned) => ({ planned, act: this.actionOf(planned) }));
    const results = await Promise.all(all.map(({ planned, act }) => this.attempt(planned, act)));
    await this.unit?.ended;
    if (round.length === 1)
      this.expect(results, "an undisturbed upgrade or rollback succeeds").toEqual([true]);
    if (this.cluster.note !== "2 command")
      this.expect(this.cluster.replicas, "a backup's stop ends by itself").toBe(2);
    for (const operation of operations)
      for (const [at, { planned, act }] of all.entries())
        if (planned.operation === operation && !results[at])
          await this.attempt({ ...planned, fault: "none" }, act);
    await this.unit?.ended;

    const turns = this.changers.filter((actor, at) => actor !== this.changers[at - 1]);
    this.expect(turns.length, "only one operation changes the data at a time").toBe(
      new Set(turns).size,
    );
    const isBad = this.cluster.images.migrate.includes("bad");
    this.expect(
      [this.cluster.replicas, this.cluster.isReady()],
      "the release runs after one re-run",
    ).toEqual([2, !isBad]);
    const hasRestored = round.some(
      ({ operation }) => operation === "restore" || operation === "rollback",
    );
    if (!hasRestored)
      this.expect(this.rowsOf("db"), "no write is lost").toEqual([
        ...before,
        ...this.acknowledged.slice(known),
      ]);
    const kept = new Set(
      rows(
        await this.site.actor("test").sh("cat */web/db/data/rows */web/db/before-*/rows 2>&- || :"),
      ),
    );
    this.expect(
      this.acknowledged.filter((row) => !kept.has(row)),
      "a restore keeps what it replaces",
    ).toEqual([]);
    this.expect(this.rowsOf("files"), "both volumes are of one moment").toEqual(this.rowsOf("db"));
  }

  private actionOf({ operation }: Planned): (actor: Actor) => Promise<unknown> {
    const { site } = this;
    const [version, isLocal] = [++this.version, !site.installed.isLocal];
    const upgrade = (images: Partial<Images>) => (actor: Actor) => site.upgrade(images, actor);
    // A user repeats a move with the same inventory, unless that was refused for its versions.
    let declared: Declaration | undefined;
    const move = (actor: Actor) =>
      site.move((declared ??= { ...site.installed, isLocal }), actor).catch((error: unknown) => {
        if (String(error).includes("also upgrades")) declared = undefined;
        throw error;
      });
    return {
      backup: (actor: Actor) => site.backUp(actor),
      restore: (actor: Actor) => site.restore(actor),
      rollback: (actor: Actor) => site.rollBack(actor),
      move,
      upgrade: upgrade({ db: `x.invalid/db:${version}`, migrate: `x.invalid/migrate:${version}` }),
      "bad migration": upgrade({ migrate: `x.invalid/migrate:bad${version}` }),
    }[operation];
  }

  /** @returns whether it has run to its end */
  private async attempt(
    { operation, fault, percent }: Planned,
    act: (actor: Actor) => Promise<unknown>,
  ) {
    const actor = this.site.actor(operation);
    actor.isImpatient = fault === "stall";
    this.faults.set(actor, {
      fault,
      left: Math.floor((lengths[operation][fault === "stall" ? 1 : 0] * percent) / 100),
    });
    const error = await act(actor).then(
      () => undefined,
      ({ message }: Error) => message,
    );
    this.log.push(`${operation} ends: ${error ?? actor.lines.at(-1)}`);
    if (error !== undefined)
      this.expect(
        expectedErrors.some((pattern) => pattern.test(error)),
        "an expected error",
      ).toBe(true);
    else if (operation === "rollback" && !this.changers.includes(actor))
      this.expect(actor.lines.join(), "a rollback that changes nothing says so").toContain(
        "already runs",
      );
    return error === undefined;
  }

  private observe({ actor, line, folder }: Call): string | undefined {
    const { cluster } = this;
    const text = line.join(" ");
    if (cluster.replicas > 0 && cluster.isReady()) this.writeRow();
    const plan = this.faults.get(actor);
    if (
      (plan?.fault === "kill" || (plan?.fault === "stall" && stalling.test(text))) &&
      plan.left-- === 0
    ) {
      this.log.push(`${actor.name}: ${plan.fault} before ${text.slice(0, 80)}`);
      if (plan.fault === "stall") return frozen;
      this.site.kill(actor);
      return undefined;
    }
    if (changing.test(text)) {
      if (this.changers.at(-1) !== actor) this.log.push(`${actor.name} changes the release`);
      this.changers.push(actor);
    }
    if (line[0] === "systemctl") this.restartUnit();
    this.followVersions(actor, text);
    return line[0] === "borg" ? this.borg.run(line.slice(1), folder) : undefined;
  }

  private followVersions({ name }: Actor, text: string): void {
    const { images } = this.cluster;
    if (name === "rollback" && text === "pulumi routes") {
      const rule = "a rollback leads to the last version that worked";
      // After an upgrade that has made its backup but not reached Helm, that is the running one.
      this.expect(
        this.attempts.length > 0 ? [this.worked] : [this.workedBefore, this.worked],
        rule,
      ).toContainEqual(images);
      this.expect(
        this.rowsOf("db", "damage").filter((row) => this.attempts.includes(row)),
        rule,
      ).toEqual([]);
      [this.worked, this.workedBefore, this.attempts] = [images, images, []];
    } else if (name !== "rollback" && text.startsWith("curl DELETE")) {
      if (images.migrate !== this.worked.migrate)
        [this.worked, this.workedBefore] = [images, this.worked];
      this.attempts = [];
    }
  }

  private restartUnit(): void {
    this.unit?.actor.kill();
    const actor = this.site.actor("resume");
    const ended = this.site
      .resume(actor)
      .catch((error: unknown) => actor.signal.aborted || Promise.reject(error));
    this.unit = { actor, ended };
  }

  private writeRow(): void {
    const row = String(this.acknowledged.length);
    for (const volume of ["db", "files"]) this.append(this.file(volume), row);
    this.acknowledged.push(row);
  }

  private file(volume: string, name = "rows"): string {
    return `${this.cluster.volumes[volume] ? "croft-local" : "volumes"}/web/${volume}/data/${name}`;
  }

  private append(file: string, line: string): void {
    appendFileSync(`${this.site.root}/${file}`, `${line}\n`);
  }

  private rowsOf(volume: string, name?: string): string[] {
    return rows(this.site.files.text(this.file(volume, name)));
  }

  private expect(value: unknown, rule: string) {
    return expect(value, `${this.log.join("\n")}\n${rule}`);
  }
}
