/**
 * The order in which the former machines give up their releases and data, before the inventory
 * names the new ones.
 */
import { planCopy } from "../../components/data/backups/plan-copy";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import type { Dialogue } from "../run";
import type { Journal, Replacement } from "./journal";
import { confirmEmptyRepositories } from "./choose-sources";
import { confirm } from "../questions";
import { type HostFolder, isCopiedWith, labelOf, sourceOf, type Transfer } from "./transfers";

/** What the hand-over does on the machines. Each step can be repeated. */
export interface Steps {
  /** Installs what the copies need. */
  prepare(): Promise<void>;
  /**
   * Sets aside what Croft has not copied there, marks the folder as unfinished, and copies while
   * the release runs.
   */
  copyFirst(copy: HostFolder): Promise<void>;
  /** Fails unless Ceph can still spare the former machines. The first copy may have taken hours. */
  checkCeph(): Promise<void>;
  stopReleases(): Promise<void>;
  /** Disables the services of the former machines. */
  retire(): Promise<void>;
  /** Returns when all of it is on the new machine's disk. */
  copyRest(copy: HostFolder): Promise<void>;
  /** Removes the mark. */
  accept(copy: HostFolder): Promise<void>;
  /** Sets aside whatever the folder has. */
  clear(folder: HostFolder): Promise<void>;
}

/** After this step, nothing is needed from the former machines. */
export const lastCopyStep = "last copy";

const finalStep = (copy: HostFolder) => `final ${labelOf(copy)}`;

export async function handOver(journal: Journal, steps: Steps): Promise<void> {
  const { copies, cleared } = journal.read();
  await journal.once("first copy", async () => {
    await steps.prepare();
    for (const copy of copies) await steps.copyFirst(copy);
  });
  await journal.once("stop", async () => {
    await steps.checkCeph();
    await steps.stopReleases();
  });
  await journal.once(lastCopyStep, async () => {
    await steps.retire();
    for (const copy of copies) await journal.once(finalStep(copy), () => steps.copyRest(copy));
  });
  // Only now, since after an abort the former machine would write again, and these copies be stale.
  await journal.once("accept", async () => {
    for (const copy of copies) await steps.accept(copy);
    for (const folder of cleared) await steps.clear(folder);
  });
}

/**
 * Asks whether a former machine that has stopped answering is off. Its final copies are kept, and
 * the others count as lost.
 * @param transfers the declared data of the replaced hosts
 * @returns the changes of the journal @throws UsageError unless the owner confirms it
 */
export async function giveUpFormer(
  name: string,
  replacement: Replacement,
  transfers: readonly Transfer[],
  context: Dialogue & { readonly site: Site },
): Promise<Partial<Replacement>> {
  const { formers, running, dead, copies, lost, cleared, leftBehind, done } = replacement;
  const { address } = formers.find((host) => host.name === name)!;
  const unfinished = copies.filter((copy) => copy.host === name && !done.includes(finalStep(copy)));
  const consequence =
    unfinished.length === 0
      ? "All its data are copied."
      : `These copies are not final, so they are set aside, and their volumes come from the backups: ${unfinished.map(({ folder }) => folder).join(", ")}.`;
  const situation = `The former ${name} does not answer at ${address}. If it can come back, switch it on, and run this again. ${consequence}`;
  if (!(await confirm(context, situation, "Is it off, and will it stay off?")))
    throw new UsageError(
      `Run this again when it answers, or give up with \`${command("host", "replace --abort")}\`.`,
    );

  const affected = transfers.filter(
    (transfer) =>
      unfinished.some((copy) => isCopiedWith(transfer, copy)) &&
      !lost.some((volume) => labelOf(volume) === labelOf(transfer)),
  );
  const repositories = affected.find(({ kind }) => kind === "backups");
  if (repositories) await confirmEmptyRepositories(repositories, undefined, context);
  return {
    running: running.filter((host) => host !== name),
    dead: [...dead, name],
    copies: copies.filter((copy) => !unfinished.includes(copy)),
    cleared: [...unfinished, ...cleared],
    lost: [...lost, ...affected.filter((transfer) => transfer.kind === "volume")],
    ...(repositories && { fromCopy: planCopy(context.site) !== undefined }),
    leftBehind: {
      ...leftBehind,
      [name]: [
        ...(leftBehind[name] ?? []),
        ...unfinished.map((copy) => `${sourceOf(copy)}: its newest files`),
      ],
    },
    choices: undefined,
    versions: undefined,
  };
}
