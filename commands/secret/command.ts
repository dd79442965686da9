import { isUtf8 } from "node:buffer";
import { buffer } from "node:stream/consumers";
import { passwordSetting } from "../../components/addons/registries/schema";
import { userPasswordSetting } from "../../components/addons/web/access-schema";
import {
  generatedSecret,
  secretSettings,
  seedSetting,
} from "../../components/releases/secrets/secrets";
import { stackSecrets } from "../../components/site/prerequisites";
import { readStackSecret } from "../pulumi-cli";
import type { Site } from "../../inventory/site";
import { command, didYouMean } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command, CommandContext } from "../run";
import { unpreparedSite } from "../stack-site";
import { exportState, resourcesIn } from "../stack-state";
import { configKeyOf, readConfig, storeSecrets } from "../store-secrets";
import { table } from "../table";
import { ensurePulumi } from "../up/cli";
import { ensureStack } from "../up/stack";

const usage = `${command("secret", "list [--stack STACK]")}
${command("secret", "show NAME [--stack STACK]")}
${command("secret", "set NAME [--stack STACK]")}

Lists the stack's secrets without their values, prints one, or stores one encrypted in Pulumi.STACK.yaml. The secret of a
release is named RELEASE.NAME. \`show\` also prints generated ones, but neither they nor ${seedSetting} can be set.

\`set\` asks for the value, or reads it from the standard input without its last newline. \`${command("up")}\` applies it.`;

interface SecretArgs {
  readonly stack: string;
  readonly action: string;
  /** Empty for `list`. */
  readonly name: string;
}

function parse(line: readonly string[]): SecretArgs {
  const { stack, positionals } = parseStackLine(line, {});
  const [action = "list", name = "", ...more] = positionals;
  if (action === "set" && (more.length > 0 || name.includes("=")))
    throw new UsageError(
      "a value in an argument would be in the process list; write only the name, and type or pipe the value",
    );
  if (!(name ? ["show", "set"] : ["list"]).includes(action) || more.length > 0)
    throw new UsageError("write `list`, `show NAME` or `set NAME`");
  return { stack, action, name: name.replace(/^croft:/, "") };
}

/** The secrets that the inventory names, each with the setting that it comes from. */
const declaredIn = ({ releases, registries = [], web }: Site) =>
  new Map([
    ...secretSettings(releases),
    ...[
      ...registries.map(({ host }) => passwordSetting(host)),
      ...(web?.authentication && "users" in web.authentication ? web.authentication.users : []).map(
        userPasswordSetting,
      ),
    ].map((name) => [name, name] as const),
  ]);

/** The names of those that the program has passed in its last run. */
async function programSecretsOf(stack: string, context: CommandContext): Promise<string[]> {
  const site = resourcesIn(await exportState(stack, context)).find(
    ({ type }) => type === "croft:index:Datacentre",
  );
  return (site?.outputs?.["programSecrets"] ?? []) as string[];
}

async function readValue(name: string, { askSecretly }: CommandContext): Promise<string> {
  if (askSecretly) return askSecretly(`The value of ${name}: `);
  const bytes = await buffer(process.stdin);
  if (!isUtf8(bytes))
    throw new UsageError("the value is not text in UTF-8; encode it, for example with base64");
  return String(bytes).replace(/\n$/, "");
}

async function work({ stack, action, name }: SecretArgs, given: CommandContext): Promise<boolean> {
  // A secret may be needed before the first preview.
  if (action === "set") await ensurePulumi(given);
  const context = action === "set" ? { ...given, env: await ensureStack(stack, given) } : given;
  // Locking a chart, and getting host keys from MaaS, may need the secret first.
  const declared = declaredIn(unpreparedSite(stack, context));
  const [config, ofProgram] = await Promise.all([
    readConfig(stack, context),
    programSecretsOf(stack, context),
  ]);
  const stored = Object.keys(config).flatMap((key) =>
    config[key]!.secret ? key.replace(/^croft:/, "") : [],
  );
  const names = [...new Set([...declared.keys(), ...stored])].sort();
  const settingOf = (name: string) => declared.get(name) ?? name;
  if (action === "list") {
    const stateOf = (secret: string) => {
      if (ofProgram.includes(secret)) return "from the program";
      if (settingOf(secret) === seedSetting) return "generated";
      return configKeyOf(secret) in config ? "set" : "missing";
    };
    context.say(
      table([["SECRET", "STATE"], ...names.map((name) => [name, stateOf(name)])]).join("\n"),
    );
    return true;
  }
  const known = [
    ...new Set([...names, ...Object.keys(stackSecrets).filter((secret) => !/[A-Z]$/.test(secret))]),
  ];
  if (!known.includes(name) && !/^lego:[A-Z\d_]+$/.test(name))
    throw new UsageError(
      `neither the inventory nor Croft has a secret ${name}; ${didYouMean(name, known)}`,
    );
  if (ofProgram.includes(name))
    throw new UsageError(
      `${name} comes from the program, which passes it to \`datacentre({ secrets })\`; ` +
        (action === "show"
          ? "export it there, and print it with `pulumi stack output --show-secrets`"
          : `change it there. To keep it in the stack instead, remove it there, and run \`pulumi config set --secret ${configKeyOf(name)}\``),
    );
  const setting = settingOf(name);
  const up = command("up", `--stack ${stack}`);
  if (action === "show") {
    const advice = setting === seedSetting ? up : command("secret", `set ${name} --stack ${stack}`);
    const value = await readStackSecret(
      stack,
      configKeyOf(setting),
      context,
      () => `${name} has no value yet; run \`${advice}\``,
    );
    context.say(setting === name ? value : generatedSecret(value, name));
    return true;
  }
  if (setting === seedSetting)
    throw new UsageError(
      `${name === seedSetting ? `another ${name} would change every generated secret` : `${name} is generated`}; to choose a value, ` +
        "declare that secret `given` in its release's `secrets`, and then set it",
    );
  const value = await readValue(name, context);
  if (value === "") throw new UsageError(`the value is empty, so ${name} was not changed`);
  await storeSecrets(stack, [[name, value]], context);
  context.say(`Stored ${name}. \`${up}\` applies it.`);
  return true;
}

export const secretCommand: Command<SecretArgs> = { usage, parse, work };
