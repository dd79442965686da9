import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { stackSecrets } from "../components/site/prerequisites";
import { SUBCOMMANDS } from "./subcommands";

/**
 * What users can set in the environment of `pulumi` and `npx croft`. A test compares the names with
 * the source.
 */
export const environmentVariables = {
  CROFT_SSH_KEY:
    "Path of the only key that Croft logs in to hosts with. A public key selects that key of the SSH agent. Without it, Croft uses [the keys that `ssh` would](../concepts/security.md#ssh-keys).",
  CROFT_SSH_KEY_PASSPHRASE: "Passphrase of that key.",
  SSH_AUTH_SOCK: "Socket of the SSH agent, unless the SSH configuration has an `IdentityAgent`.",
  CROFT_TAKE_OVER:
    "The consent to [take hosts from another stack](../concepts/state.md#a-host-belongs-to-one-stack), as the refusal prints it.",
  CROFT_OVERLAY: "Path of a YAML file that is merged over the [inventory](inventory.md).",
  CROFT_MAAS_KEY: "API key of [MaaS](../guides/maas.md), in place of the secret `maasKey`.",
  CROFT_IPMI_PASSWORD: "In place of the secret `ipmiPassword`, to keep it out of the state.",
  CROFT_DIGITAL_LOGGERS_PASSWORD: "Likewise for `digitalLoggersPassword`.",
  CROFT_TRACE:
    "Path of a file in which Croft records its SSH round trips, for [benchmarks](../developers/benchmarks.md).",
  CROFT_CACHE:
    "Folder for the binaries and images of the [lab](../developers/lab.md) and the tests. The default is `~/.cache/croft`.",
  CROFT_LAB_DEBIAN: "`trixie` gives new lab hosts Debian 13 instead of Debian 12.",
  CROFT_LAB_PODS_ONLINE: "`true` lets the pods of a twin connect to the internet.",
};

const table = (head: string, rows: Readonly<Record<string, string>>) =>
  [
    `| ${head} | meaning |`,
    "| --- | --- |",
    ...Object.entries(rows).map(([name, text]) => `| \`${name}\` | ${text} |`),
  ].join("\n");

/**
 * docs/reference/cli.md, from what the built commands print for `--help`.
 * @param project the folder with `dist`
 */
export async function renderCliReference(project: string): Promise<string> {
  const helpOf = async (...args: string[]) => {
    const { stdout } = await promisify(execFile)("node", [
      join(project, "dist/program/croft.js"),
      ...args,
      "--help",
    ]);
    return `\`\`\`text\n${stdout.trimEnd()}\n\`\`\``;
  };
  const sections = [];
  // `rehearse` is short for `lab rehearse`, and has the lab's help.
  for (const name of Object.keys(SUBCOMMANDS).filter((subcommand) => subcommand !== "rehearse"))
    sections.push(`### croft ${name}\n\n${await helpOf(name)}`);
  return `# Command-line reference

<!-- \`npm run docs\` generates this page from the commands' own help, and from commands/cli-reference.ts. -->

## Commands

${await helpOf()}

${sections.join("\n\n")}

## Environment variables

${table("variable", environmentVariables)}

## Stack secrets

Set each with \`npx croft secret set NAME\`. A site needs only those of the features that it uses. \`npx croft up\`
generates \`backupPassphrase\`, \`secretSeed\`, \`grafanaPassword\`, \`stateKey\` if you type the passphrase, and \`upsPassword\` for a NUT server of the site's own. The one setting that is
not secret is \`croft:inventory\`, the path of the stack's inventory. Its default is \`stacks/STACK.yaml\`.

${table("secret", stackSecrets)}
`;
}

if (require.main === module)
  void renderCliReference(process.cwd()).then((text) =>
    writeFileSync(join("docs", "reference", "cli.md"), text),
  );
