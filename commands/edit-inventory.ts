/** Commands edit only a stack's own file. */
import { resolve } from "node:path";
import { type Edit, rewrite } from "../inventory/edit";
import { type Edited, withOwnValues } from "../inventory/include/edits";
import { noIncludes, type Texts } from "../inventory/read";
import type { CommandContext } from "./run";
import { ownTextsOf } from "./stack-site";

export const editedInventory = (
  { inventory, readIncluded = noIncludes }: Texts,
  edits: readonly Edit[],
): Edited => withOwnValues(inventory, readIncluded, edits);

/** The same texts after these edits. */
export const withEdits = (texts: Texts, edits: readonly Edit[]): Texts => ({
  ...texts,
  inventory: { ...texts.inventory, text: editedInventory(texts, edits).text },
});

/** Writes them, and says what they override. @returns the file, relative to the project */
export function editInventory(
  stack: string,
  edits: readonly Edit[],
  context: Pick<CommandContext, "project" | "say">,
): string {
  const texts = ownTextsOf(stack, context);
  const { text, overrides } = editedInventory(texts, edits);
  rewrite(resolve(context.project, texts.inventory.file), () => text);
  for (const line of overrides) context.say(line);
  return texts.inventory.file;
}
