import { z } from "zod";
import { named, text } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface OwnScript {
  readonly name: string;
  /** Names of its hosts, besides those of `classes`. If both are empty, it is for all hosts. */
  readonly hosts: readonly string[];
  readonly classes: readonly string[];
  readonly create: string;
  /** @default "" `create` runs again */
  readonly update: string;
  /** @default "" nothing runs */
  readonly delete: string;
}

/** A text travels as a variable of the environment, which Linux limits to twice as much. */
const longestBytes = 65_536;

const commands = text((value) => {
  if (value.trim() === "") return "has no command; write one like date";
  if (value.includes("\0")) return "has a NUL character; write the commands without it";
  if (/^#!(?!.*\b(ba|da)?sh\b)/.test(value))
    return "names another interpreter, but bash runs it; write the command that starts your program";
  return Buffer.byteLength(value) > longestBytes
    ? "is longer than 64 KiB; write the commands that fetch and start it"
    : undefined;
});

const names = z.array(z.string()).min(1, "names nobody; remove the line");

const script = z
  .strictObject({
    create: commands
      .describe("Commands that `bash -e` runs as root, once on each of its hosts.")
      .meta({ examples: ["timedatectl set-timezone Europe/Lisbon"] }),
    update: commands
      .optional()
      .describe("What runs when `create` or `update` has changed. Without it, `create` runs again.")
      .meta({ examples: ["systemctl restart fan"] }),
    delete: commands
      .optional()
      .describe("What runs when the script is removed, or a host is no longer one of its hosts.")
      .meta({ examples: ["timedatectl set-timezone UTC"] }),
    hosts: names
      .optional()
      .describe("Names of its hosts. Without `hosts` and `classes`, it runs on all.")
      .meta({ examples: [["pi1"]] }),
    classes: names
      .optional()
      .describe("Names of classes on all of whose hosts it runs, besides `hosts`.")
      .meta({ examples: [["node"]] }),
  })
  .describe("A script of your own. What it has done is not read back.");

const words = named(script)
  .optional()
  .describe(
    "[Scripts](scripts.md) for what Croft has no word for, by name. Each host runs them in this order.",
  );

export const scriptsSection = section(words, (scripts = {}): readonly OwnScript[] | undefined => {
  const all = Object.entries(scripts).map(([name, its]) => ({
    name,
    hosts: its.hosts ?? [],
    classes: its.classes ?? [],
    create: its.create,
    update: its.update ?? "",
    delete: its.delete ?? "",
  }));
  return all.length === 0 ? undefined : all;
});
