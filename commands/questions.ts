import { UsageError } from "./command-line";
import { type Dialogue, isYes } from "./run";

/**
 * A question that has no default, and that --yes does not answer.
 * @throws UsageError if nobody is there
 */
export async function confirm(
  { say, ask }: Dialogue,
  situation: string,
  question: string,
): Promise<boolean> {
  if (ask === undefined)
    throw new UsageError(`${situation}\nThis needs your decision; run the command in a terminal.`);
  say(situation);
  for (;;) {
    const answer = await ask(`${question} [yes, no] `);
    if (isYes(answer) || /^no?$/i.test(answer.trim())) return isYes(answer);
  }
}
