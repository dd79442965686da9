/** The trace that an unfinished `croft host replace` leaves in the project. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { command } from "./suggest";

/** Relative to the project. */
export const replacementFile = (stack: string) => `restored/${stack}/replacement.json`;

/** The step after which the releases may start. */
export const restoredStep = "restored";

/** Set for the command's own runs of Pulumi. */
export const replacingVariable = "CROFT_REPLACING";

/** Why no other run of Pulumi may begin, which would start releases without their data; undefined if one may. */
export function unfinishedReplacement(project: string, stack: string): string | undefined {
  const file = replacementFile(stack);
  if (!existsSync(join(project, file))) return undefined;
  const { line, done } = JSON.parse(readFileSync(join(project, file), "utf8")) as {
    line: string;
    done: string[];
  };
  return done.includes(restoredStep)
    ? undefined
    : `A host is being replaced, and its data are not back yet. Run \`${command("host", `replace ${line} --stack ${stack}`)}\` ` +
        `to continue. To begin again, as with another machine, delete ${file} first.`;
}
