import { type Document, parseDocument } from "yaml";
import { parseMachine } from "#commands/init/arguments";
import { suggestedDestination } from "#commands/init/backups";
import { siteFiles } from "#commands/init/files";
import { addressIn } from "./own-site";
import { LabSite } from "./site";

export interface InitSite {
  /**
   * As on the command line of `init`, but without addresses, which end in 11, 12 and so on.
   * @default ["one", "two"]
   */
  readonly machines?: readonly string[];
  /** @default what `init` suggests: the second machine */
  readonly backups?: string;
  /**
   * What the owner adds afterwards, by path: `{ "backups.folders": ["/srv"] }`. Undefined values
   * are left out.
   */
  readonly edits?: Readonly<Record<string, unknown>>;
}

/**
 * Declares the inventory that `init` writes. Its web apps are at NAME.STACK.internal.
 * @param filesOf the same function of an earlier version
 */
export function declareInitSite(
  stack: string,
  { machines = ["one", "two"], backups, edits = {} }: InitSite,
  filesOf = siteFiles,
): void {
  const hosts = machines.map((text, n) =>
    parseMachine(text.replace(/^[^,]+/, `$&=${addressIn(stack, 11 + n)}`)),
  );
  const files = filesOf(stack, hosts, "schema.json", {
    to: backups ?? suggestedDestination(hosts),
  });
  const inventory: Document = parseDocument(files[`stacks/${stack}.yaml`]!);
  for (const [path, value] of Object.entries(edits))
    if (value !== undefined)
      inventory.setIn(
        path.split("."),
        inventory.createNode(value, { aliasDuplicateObjects: false }),
      );
  LabSite.declare(stack, String(inventory));
}
