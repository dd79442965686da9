import { randomBytes } from "node:crypto";
import { receiverSettings, secretKindOf, secretReceivers } from "../../components/monitoring";
import { secretSettings, seedSetting } from "../../components/releases";
import { upsPasswordSetting } from "../../components/ups";
import { missingDnsVariables } from "../../components/web";
import type { Site } from "../../inventory/site";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { storeSecrets } from "../store-secrets";
import { renderRecoveryNote } from "./render";
import { readContents, type StackContents } from "./stack";

const backupSetting = "backupPassphrase";

/** The stack secrets that a site needs, and that may have any value. */
export function generableSecrets({ backups, releases, monitoring, ups }: Site): string[] {
  return [
    ...(backups ? [backupSetting] : []),
    ...([...secretSettings(releases).values()].includes(seedSetting) ? [seedSetting] : []),
    ...(monitoring?.grafana ? ["grafanaPassword"] : []),
    ...(ups && !("server" in ups) ? [upsPasswordSetting] : []),
  ];
}

/** The secrets that only the owner knows, and that the stack lacks. @param keys of its configuration */
function questionsFor(site: Site, keys: readonly string[]): [name: string, question: string][] {
  const receivers = secretReceivers(site.monitoring ?? {}).filter(
    (receiver) => !keys.includes(`croft:${receiverSettings[receiver]}`),
  );
  const variables = keys.flatMap((key) => /^lego:(.*)/.exec(key)?.[1] ?? []);
  return [
    ...receivers.map((receiver): [string, string] => [
      receiverSettings[receiver],
      `The ${secretKindOf(receiver)} for alerts by ${receiver}: `,
    ]),
    ...missingDnsVariables(site, variables).map((variable): [string, string] => [
      `lego:${variable}`,
      `${variable}, for the certificate of ${site.web!.domain}: `,
    ]),
  ];
}

/**
 * Generates those that the stack lacks, and asks for those of the alerts' receivers and of the DNS provider.
 * @param isWatched whether the output goes to a person, and not to a log
 * @returns what the user has to write down
 * @throws UsageError if existing backups have another passphrase
 */
export async function ensureSecrets(
  stack: string,
  site: Site,
  isWatched: boolean,
  context: CommandContext,
  contents?: StackContents,
): Promise<string[]> {
  const { config, state } = contents ?? (await readContents(stack, context));
  const missing = generableSecrets(site).filter((name) => !(`croft:${name}` in config));
  const isFirst = site.backups !== undefined && !state.includes(':HostBackup"');
  if (missing.includes(backupSetting) && !isFirst)
    throw new UsageError(
      `the site has backups, but Pulumi.${stack}.yaml has lost their passphrase; bring back that file, or run ` +
        `\`npx croft secret set ${backupSetting}\` with the one that you wrote down`,
    );
  const secrets = new Map(missing.map((name) => [name, randomBytes(16).toString("hex")]));
  for (const [name, question] of isWatched ? questionsFor(site, Object.keys(config)) : []) {
    const answer = await context.askSecretly?.(question);
    if (answer) secrets.set(name, answer);
  }
  await storeSecrets(stack, [...secrets], context);
  const valueOf = (name: string) =>
    (isWatched && secrets.get(name)) ||
    `\`npx croft secret show ${name} --stack ${stack}\` prints it`;
  const notes = [
    ...(missing.length > 0
      ? [
          `Generated and encrypted in Pulumi.${stack}.yaml: ${missing.join(", ")}. Commit that file.`,
        ]
      : []),
    ...(isFirst ? renderRecoveryNote(site, valueOf(backupSetting)) : []),
    ...(secrets.has("grafanaPassword")
      ? [`The password of Grafana's user admin: ${valueOf("grafanaPassword")}`]
      : []),
  ];
  return notes.length === 0 ? [] : ["", ...notes, ""];
}
