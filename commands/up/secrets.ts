import { randomBytes } from "node:crypto";
import {
  receiverSettings,
  secretKindOf,
  secretReceivers,
} from "../../components/addons/monitoring";
import { secretSettings, seedSetting } from "../../components/releases";
import { upsPasswordSetting } from "../../components/addons/ups";
import { missingDnsVariables } from "../../components/addons/web";
import type { Site } from "../../inventory/site";
import type { Reader } from "../../provider/kind";
import { hasPassphrase } from "../pulumi-cli";
import type { CommandContext } from "../run";
import { stateKeyPrefix, stateKeySetting } from "../state-authentication";
import { storeSecrets } from "../store-secrets";
import { backupSetting, refuseLostSecrets } from "./lost-secrets";
import { renderRecoveryNote } from "./render";
import { readContents, type StackContents } from "./stack";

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

/** Who runs the command. */
interface Operator {
  /** Whether the output goes to a person, and not to a log. */
  readonly isWatched: boolean;
  /** Then it will be typed at Pulumi's own prompt too, and plain `pulumi up` needs the state key. */
  readonly isPassphraseTyped: boolean;
}

const generate = (name: string) =>
  (name === stateKeySetting ? stateKeyPrefix : "") + randomBytes(16).toString("hex");

/**
 * Generates those that the stack lacks, and asks for those of the alerts' receivers and of the DNS provider.
 * @returns what the user has to write down
 * @throws UsageError if one is lost that data depend on
 */
export async function ensureSecrets(
  stack: string,
  site: Site,
  { isWatched, isPassphraseTyped }: Operator,
  context: CommandContext & { readonly session: Reader },
  contents?: StackContents,
): Promise<string[]> {
  const { config, state } = contents ?? (await readContents(stack, context));
  const needsStateKey = site.backups && isPassphraseTyped && hasPassphrase(stack, context);
  const needed = [...generableSecrets(site), ...(needsStateKey ? [stateKeySetting] : [])];
  const missing = needed.filter((name) => !(`croft:${name}` in config));
  const isFirst = site.backups !== undefined && !state.includes(':HostBackup"');
  await refuseLostSecrets(stack, site, missing, state, context.session);
  const secrets = new Map(missing.map((name) => [name, generate(name)]));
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
