import { packageRoot } from "../../inventory/project";
import { architectures, roles } from "../../inventory/schema/host";
import { command, didYouMean } from "../../inventory/suggest";
import { parseLine, UsageError } from "../command-line";
import type { Command, CommandContext } from "../run";
import type { NewHost } from "./files";
import { survey } from "./survey";
import { switchToTypeScript } from "./typescript";
import { type InitArgs, writeSite } from "./write";

const form = "HOST=[USER@]ADDRESS[,ATTRIBUTE...]";

/** The attributes that can follow a machine's address. */
const attributes = `  ${roles.join(", ")}
                       its roles. If no machine has a role, they form a Kubernetes cluster
  ${architectures.join(", ")}         its architecture; amd64 by default
  /dev/disk/by-id/...  a disk for storage; everything on it will be erased`;

const usage = `${command("init", `NAME [${form}]... [--typescript]`)}
${command("init", "--typescript")}

Creates the files of a new site in this folder, and overwrites nothing. NAME is the name of the site and of its stack.
In a terminal, it prompts for the machines if none is given, and offers to detect their architecture, memory and empty
disks over SSH. Each ATTRIBUTE is one of these:

${attributes}

With --typescript, the Pulumi program is an index.ts, to which you can add resources of your own. In an existing project,
this replaces the index.js that init has written, and edits Pulumi.yaml, package.json and .gitignore.

Example: ${command("init", "home pi1=192.168.1.21,arm64,control-plane pi2=admin@192.168.1.22,arm64,worker")}`;

/** Parses one machine argument. @throws UsageError */
export function parseMachine(text: string): NewHost {
  const [, name, user, address, rest = ""] =
    /^([^=]+)=(?:([^@,]+)@)?([^,]+)(?:,(.*))?$/.exec(text) ?? [];
  if (name === undefined || address === undefined)
    throw new UsageError(`${text} is not a machine; write it as ${form}`);
  const given = rest.split(",").filter((attribute) => attribute !== "");
  const known: readonly string[] = [...roles, ...architectures];
  const invalid = given.find(
    (attribute) => !known.includes(attribute) && !attribute.startsWith("/dev/"),
  );
  if (invalid !== undefined)
    throw new UsageError(`${name}: ${invalid} is unknown; ${didYouMean(invalid, known)}`);
  const architecture = architectures.find((one) => given.includes(one));
  return {
    name,
    address,
    ...(user === undefined ? {} : { user }),
    ...(architecture === undefined ? {} : { architecture }),
    roles: roles.filter((role) => given.includes(role)),
    disks: given.filter((attribute) => attribute.startsWith("/dev/")),
  };
}

/** The command line that only switches an existing project to TypeScript. */
interface SwitchArgs {
  readonly typescript: true;
}

/** @throws UsageError */
export function parseInit(line: readonly string[]): InitArgs | SwitchArgs {
  const { values, positionals } = parseLine(line, { typescript: { type: "boolean" } });
  const { typescript = false } = values;
  const [site, ...machines] = positionals;
  if (site === undefined && typescript) return { typescript };
  if (site === undefined || site.includes("="))
    throw new UsageError("the site's name is missing; write one like home");
  return { site, machines: machines.map(parseMachine), typescript };
}

type Ask = (question: string) => Promise<string>;

export const initCommand: Command<InitArgs | SwitchArgs> = { usage, parse: parseInit, work: init };

async function init(args: InitArgs | SwitchArgs, context: CommandContext): Promise<boolean> {
  const { project, say, ask } = context;
  if (!("site" in args)) {
    const written = switchToTypeScript(project, packageRoot());
    say(
      written.length === 0
        ? "The project is in TypeScript already."
        : `Written: ${written.join(", ")}\n\nNext:\n  npm install\n  pulumi preview    # shows no change`,
    );
    return true;
  }
  let { machines } = args;
  if (ask !== undefined) {
    if (machines.length === 0) machines = await askForMachines(say, ask);
    const answer = machines.length > 0 ? await ask(`${offer} [yes or no] `) : "no";
    if (answer.trim() === "yes") machines = await survey({ ...args, machines }, context);
  }
  if (machines.length === 0)
    throw new UsageError("a site needs a machine; write one like pi1=192.168.1.21");
  const written = writeSite({ ...args, machines }, project, packageRoot());
  const stack = `--stack ${args.site}`;
  say(`Written: ${written.join(", ")}

Next:${written.includes("package.json") ? "\n  npm install" : ""}
  ${command("lab", stack)}    # try the site on throw-away hosts
  ${command("trust", stack)}    # compare the machines' host keys
  ${command("lock")}    # lock the hashes of what they download
  pulumi stack init ${args.site} && pulumi preview`);
  return true;
}

const offer = "Detect their architecture, memory and empty disks over SSH?";

async function askForMachines(say: (line: string) => void, ask: Ask): Promise<NewHost[]> {
  say(
    `Machines of the site, as HOST=[USER@]ADDRESS[,ATTRIBUTE...]. Each ATTRIBUTE is one of these:\n\n${attributes}\n`,
  );
  const machines: NewHost[] = [];
  for (;;) {
    const answer = (await ask("Machine (leave empty to finish): ")).trim();
    if (answer === "") return machines;
    try {
      machines.push(parseMachine(answer));
    } catch (error) {
      say((error as UsageError).message);
    }
  }
}
