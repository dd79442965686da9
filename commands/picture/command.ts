import { writeFileSync } from "node:fs";
import { layers } from "../../components/layers";
import { siteOf } from "../../inventory/build";
import { InventoryError } from "../../inventory/inventory-error";
import { inventoryOf, readInventory } from "../../inventory/project";
import { examine } from "../../inventory/read";
import { inventory as schema } from "../../inventory/schema/inventory";
import type { Site } from "../../inventory/site";
import type { SourceText } from "../../inventory/source";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { planPicture } from "./plan";
import { renderPicture } from "./render";

const usage = `${command("picture", "--stack STACK [--to FILE]")}

Draws a diagram of the stack's site as SVG. It reads only the inventory, and contacts no host.

  --to FILE  the file to write; STACK.svg by default`;

/** The site, which may lack host keys, since no host is contacted. @throws InventoryError with all other faults */
function drawable(inventory: SourceText): Site {
  const { source, draft, faults } = examine(layers, { inventory });
  const others = faults.filter(({ path }) => !/^hosts\..*\.hostKey$/.test(path));
  if (others.length > 0) throw new InventoryError(others);
  const hosts = draft.hosts.map((host) => ({ hostKey: "", ...host }));
  return siteOf(schema.parse(source.value), { ...draft, hosts });
}

interface PictureArgs {
  readonly stack: string;
  /** The file to write. */
  readonly to: string;
}

function parsePicture(line: readonly string[]): PictureArgs {
  const { stack, values, positionals } = parseStackLine(line, { to: { type: "string" } });
  const [extra] = positionals;
  if (extra !== undefined) throw new UsageError(`${extra} is unknown; name the file with --to`);
  return { stack, to: values.to ?? `${stack}.svg` };
}

export const pictureCommand: Command<PictureArgs> = {
  usage,
  unattended: true,
  parse: parsePicture,
  async work({ stack, to }, { project, say }) {
    const file = inventoryOf(project, stack);
    const text = readInventory(project, stack, file);
    writeFileSync(to, renderPicture(planPicture(drawable({ file, text }))));
    say(to);
    return true;
  },
};
