import { writeFileSync } from "node:fs";
import { layers } from "../../components/layers";
import { examine, siteWithoutHostKeys } from "../../inventory/read";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { ownTextsOf } from "../site";
import { planPicture } from "./plan";
import { renderPicture } from "./render";

const usage = `${command("picture", "[--stack STACK] [--to FILE]")}

Draws a diagram of the stack's site as SVG. It reads only the inventory, and contacts no host.

  --to FILE  the file to write; STACK.svg by default`;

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
    writeFileSync(
      to,
      renderPicture(
        planPicture(siteWithoutHostKeys(examine(layers, ownTextsOf(stack, { project })))),
      ),
    );
    say(to);
    return true;
  },
};
