import { z } from "zod";
import { named, text } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

/** Without `hosts` and `classes`, it is for all hosts. */
export type OwnScript = NonNullable<ReturnType<typeof scriptsSection.facts>>[number];

/** A script is passed in an environment variable, which Linux limits to twice this size. */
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

const names = z.array(z.string()).min(1, "is empty; remove the line");

const script = z
  .strictObject({
    create: commands
      .describe("Commands that `bash -e` runs as root, once on each target host.")
      .meta({ examples: ["timedatectl set-timezone Europe/Lisbon"] }),
    update: commands
      .optional()
      .describe(
        "Commands to run when `create` or `update` has changed. By default, `create` runs again.",
      )
      .meta({ examples: ["systemctl restart fan"] }),
    delete: commands
      .optional()
      .describe("Commands to run when the script is removed, or when a host is no longer a target.")
      .meta({ examples: ["timedatectl set-timezone UTC"] }),
    hosts: names
      .optional()
      .describe(
        "Names of the target hosts. Without `hosts` and `classes`, the script runs on all hosts.",
      )
      .meta({ examples: [["pi1"]] }),
    classes: names
      .optional()
      .describe("Names of classes whose hosts are targets, in addition to `hosts`.")
      .meta({ examples: [["node"]] }),
  })
  .describe("A custom script. Croft does not detect drift in what it has changed.");

const schema = named(script)
  .optional()
  .describe(
    "Custom [scripts](../guides/hosts.md), by name, for anything that the inventory has no field for. Each host runs them " +
      "in the order listed.",
  );

export const scriptsSection = section("scripts", schema, (scripts = {}) => {
  const all = Object.entries(scripts).map(([name, { hosts = [], classes = [], ...commands }]) => ({
    name,
    hosts,
    classes,
    create: commands.create,
    update: commands.update ?? "",
    delete: commands.delete ?? "",
  }));
  return all.length === 0 ? undefined : all;
});

declare module "#inventory/sections" {
  interface Sections {
    scripts: typeof scriptsSection;
  }
}
