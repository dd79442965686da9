/** The trace that an unfinished `croft host replace` leaves in the project. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { command } from "./suggest";

/** Relative to the project. */
export const replacementFile = (stack: string) => `restored/${stack}/replacement.json`;

/** The step after which the releases may start. */
export const restoredStep = "restored";

/** The step after which the inventory names the new machines. */
export const inventoryStep = "inventory";

/**
 * Set for the command's own runs of Pulumi: to the `proposedInventory` for its preview, and
 * otherwise to any text.
 */
export const replacingVariable = "CROFT_REPLACING";

/** A copy of the inventory with the new machines, relative to the project. */
export const proposedInventory = (stack: string) => `restored/${stack}/proposed.yaml`;

/** That file, while it takes the place of the stack's inventory. */
export const previewedInventory = (stack: string): string | undefined =>
  process.env[replacingVariable] === proposedInventory(stack)
    ? proposedInventory(stack)
    : undefined;

/**
 * Why no other run of Pulumi may begin, which would start releases without their data; undefined if
 * one may.
 */
export function unfinishedReplacement(project: string, stack: string): string | undefined {
  const file = replacementFile(stack);
  if (!existsSync(join(project, file))) return undefined;
  const { line, done, ceph } = JSON.parse(readFileSync(join(project, file), "utf8")) as {
    line: string;
    done: string[];
    ceph?: { isNew: boolean };
  };
  if (done.includes(restoredStep)) return undefined;
  // Another attempt would take the new Ceph, which is still empty, for the former one.
  const reinstall = ceph?.isNew ? "reinstall all storage hosts, and " : "";
  const otherwise = done.includes(inventoryStep)
    ? `To begin again, as with another machine, ${reinstall}delete ${file} first.`
    : `To put the former machine back to work, run \`${command("host", `replace --abort --stack ${stack}`)}\`.`;
  return (
    `A host is being replaced, and its data are not back yet. Run \`${command("host", `replace ${line} --stack ${stack}`)}\` ` +
    `to continue. ${otherwise}`
  );
}
