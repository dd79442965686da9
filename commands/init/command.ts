import { packageRoot } from "../../inventory/project";
import { architectures, roles } from "../../inventory/schema/host";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import { type Command, type CommandContext, isYes } from "../run";
import { receiverForms } from "./alerts";
import {
  form,
  type InitArgs,
  type Machine,
  parseInit,
  parseMachine,
  type SwitchArgs,
} from "./arguments";
import { prepareInventory } from "./existing";
import { kubernetesWarning } from "./proposal";
import { setUp } from "./set-up";
import { switchToTypeScript } from "./typescript";
import { completeProject, hasInventory, writeSite } from "./write";

/** The attributes that can follow a machine's address. */
const attributes = `  ${roles.join(", ")}
                       its roles. If no machine has one, roles are proposed by their memory and disks
  ${architectures.join(", ")}         its architecture, if it is not inspected; amd64 by default. arm64 is experimental
  /dev/disk/by-id/...  a disk for storage; everything on it will be erased. By default, all its empty disks`;

const usage = `${command("init", `NAME [${form}]... [--ceph yes|no] [--virtual-ip ADDRESS] [--backups DESTINATION] [--alerts RECEIVER] [--domain DOMAIN --dns-provider PROVIDER] [--yes] [--typescript]`)}
${command("init", "NAME [--yes] [--typescript]")}
${command("init", "--typescript")}

Creates a site in this folder, with DNS, HTTPS, volumes and backups, and overwrites nothing. NAME is the name of the site
and of its stack. Write each machine as you would for \`ssh\`; ADDRESS may be an alias from ~/.ssh/config. It inspects
the machines, shows the roles that fit them, lists what they lack, such as your key or sudo without a password, and asks before it changes them.

If stacks/NAME.yaml exists, such as an example with your addresses, name no machine. \`init\` prepares its hosts in the same way, and adds
only their host keys to it. It also creates the stack, the lock file and the secrets, so that \`pulumi up\` can follow.

HOST is the machine's name in the inventory; by default its alias or its hostname. Each ATTRIBUTE is one of these:

${attributes}

  --ceph yes|no          whether Ceph gets all empty disks, if three machines have some; no by default with --yes
  --virtual-ip ADDRESS   an unused address for the API and the web apps, or none; offered with three control planes
  --backups DESTINATION  HOST:/FOLDER, ssh://USER@SERVER/FOLDER, or none
  --alerts RECEIVER      where alerts go; none by default with --yes
  --domain DOMAIN        the web apps' domain if you own one, like home.example.org, or none; none by default with --yes
  --dns-provider PROVIDER  who serves that domain, by its name in lego, like cloudflare
  --yes                  accept the roles and the changes. Without a terminal, known_hosts must have the host keys
  --typescript           make the Pulumi program an index.ts, to which you can add resources of your own. In an existing
                         project, this replaces the index.js, and edits Pulumi.yaml, package.json and .gitignore

RECEIVER is one of these:

${receiverForms}

If every machine has a HOST, and there is no option but --typescript, the machines are contacted only if you agree in a
terminal. Otherwise you get a minimal inventory, without host keys, DNS and backups.

Example: ${command("init", "home me@192.168.1.11 me@192.168.1.12")}`;

export const initCommand: Command<InitArgs | SwitchArgs> = { usage, parse: parseInit, work: init };

const offer = "Inspect them over SSH, and write a complete site? [yes or no] ";

async function init(given: InitArgs | SwitchArgs, context: CommandContext): Promise<boolean> {
  const { project, say, ask } = context;
  if (!("site" in given)) {
    const written = switchToTypeScript(project, packageRoot());
    say(
      written.length === 0
        ? "The project is in TypeScript already."
        : `Written: ${written.join(", ")}\n\nNext:\n  npm install\n  npx croft preview    # shows no change`,
    );
    return true;
  }
  if (given.machines.length === 0 && hasInventory(given.site, project))
    return initExisting(given, context);
  const machines =
    given.machines.length === 0 && ask ? await askForMachines(say, ask) : given.machines;
  if (machines.length === 0)
    throw new UsageError("a site needs a machine; write one like me@192.168.1.21");
  const args = { ...given, machines };
  const warning = kubernetesWarning(machines);
  if (warning !== undefined) say(warning);
  const inspects =
    args.yes === true ||
    choosesSections(args) ||
    machines.some(({ name }) => name === "") ||
    (ask !== undefined && isYes(await ask(offer)));
  const site = inspects ? await setUp(args, context) : args;
  if (site === undefined) return false;
  const written = writeSite(site, project, packageRoot());
  const stack = written.includes("Pulumi.yaml") ? "" : `--stack ${args.site}`;
  const steps = [
    ...(written.includes("package.json") ? ["npm install"] : []),
    ...(inspects ? [] : [`${command("trust", stack)}    # compare the machines' host keys`]),
    command("up", stack),
  ];
  say(`Written: ${written.join(", ")}\n\n${["Next:", ...steps].join("\n  ")}`);
  return true;
}

const choosesSections = ({ backups, alerts, ceph, virtualIp, domain, dnsProvider }: InitArgs) =>
  [backups, alerts, ceph, virtualIp, domain, dnsProvider].some((choice) => choice !== undefined);

async function initExisting(args: InitArgs, context: CommandContext): Promise<boolean> {
  const { site: stack, yes = false } = args;
  if (choosesSections(args))
    throw new UsageError(
      `stacks/${stack}.yaml exists already; write these settings there, and leave out their options`,
    );
  const written = completeProject(args, context.project, packageRoot());
  if (written.length > 0) context.say(`Written: ${written.join(", ")}`);
  if (!(await prepareInventory(stack, yes, context))) return false;
  // Loaded only now, since a new site needs none of it.
  const { prepareWorkstation } = await import("../up/prepare.js");
  await prepareWorkstation({ stack, options: yes ? ["--yes"] : [] }, context);
  const steps = [
    ...(written.includes("package.json") ? ["npm install"] : []),
    `pulumi up --stack ${stack}    # or ${command("up", `--stack ${stack}`)}`,
  ];
  context.say(["\nNext:", ...steps].join("\n  "));
  return true;
}

async function askForMachines(
  say: (line: string) => void,
  ask: (question: string) => Promise<string>,
): Promise<Machine[]> {
  say(`Machines of the site, as ${form}. Each ATTRIBUTE is one of these:\n\n${attributes}\n`);
  const machines: Machine[] = [];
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
