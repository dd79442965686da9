import { randomBytes } from "node:crypto";
import { receiverSettings } from "../../components/addons/monitoring/alerts-schema";
import { secretKindOf, secretReceivers } from "../../components/addons/monitoring/receivers";
import { upsPasswordSetting } from "../../components/addons/ups/schema";
import { missingDnsVariables } from "../../components/addons/web/plan";
import { stackFileAdvice } from "../../components/common/secrets";
import { presentServers } from "../../components/data/backups/plan";
import { findLocalFolders, locationsWithFiles } from "../../components/data/volumes/live/folders";
import { isClaim, volumesOf } from "../../components/data/volumes/model";
import { generatedSecretsOf, planDataUsers } from "../../components/releases/data/mounts";
import { secretSettings, seedSetting } from "../../components/releases/secrets/secrets";
import { type Site, withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import type { Reader } from "../../provider/kind";
import { UsageError } from "../command-line";
import { hasPassphrase } from "../pulumi-cli";
import type { CommandContext } from "../run";
import { dataPlacesIn, resourcesIn } from "../stack-state";
import { stateKeyPrefix, stateKeySetting } from "../state-authentication";
import { storeSecrets } from "../store-secrets";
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

/**
 * The secrets that only the owner knows, and that the stack lacks. @param keys of its configuration
 */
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
  /**
   * Then it will be typed at Pulumi's own prompt too, and plain `pulumi up` needs the state key.
   */
  readonly isPassphraseTyped: boolean;
}

const generate = (name: string) =>
  (name === stateKeySetting ? stateKeyPrefix : "") + randomBytes(16).toString("hex");

/**
 * Generates those that the stack lacks, and asks for those of the alerts' receivers and of the DNS
 * provider.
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

const backupSetting = "backupPassphrase";

const FIND_REPOSITORY =
  'for config in "$folder"/*/config; do [ ! -f "$config" ] || fact found yes; done';

/**
 * @param missing the secrets that are about to be generated
 * @param state as exported
 * @throws UsageError if backups or volumes depend on one of them
 */
async function refuseLostSecrets(
  stack: string,
  site: Site,
  missing: readonly string[],
  state: string,
  reader: Reader,
): Promise<void> {
  const lasting = missing.filter((name) => name === backupSetting || name === seedSetting);
  if (lasting.length === 0) return;
  const resources = resourcesIn(state);
  const hasBackups = resources.some(({ type }) => type.endsWith(":HostBackup"));
  // The engine gives the provider all of Croft's configuration, and keeps that in the state.
  const config = resources.find(({ type }) => type === "pulumi:providers:croft")?.inputs ?? {};
  const dependantOf = async (name: string) => {
    if (name in config || (name === backupSetting && hasBackups)) return "the site runs with it";
    const volume = name === seedSetting ? await oldVolume(site, state, reader) : undefined;
    return volume ?? (hasBackups ? undefined : oldBackups(site, reader));
  };
  const lost: string[] = [];
  for (const name of lasting) {
    const dependant = await dependantOf(name);
    if (dependant !== undefined)
      lost.push(
        `Pulumi.${stack}.yaml has no ${name}, and Croft generates no new one, since ${dependant}.`,
      );
  }
  if (lost.length === 0) return;
  const advice = [
    stackFileAdvice(stack),
    ...(lasting.includes(backupSetting)
      ? [
          `\`${command("secret", `set ${backupSetting}`)}\` takes the passphrase that you wrote down.`,
        ]
      : []),
    "To begin without the old data, move them away, or see docs/recovery/lost-workstation.md#the-stack-file-is-lost",
  ];
  throw new UsageError([...lost, advice.join(" ")].join("\n"));
}

/** Of a release with generated secrets that the state does not know, as after a `destroy`. */
async function oldVolume(site: Site, state: string, reader: Reader): Promise<string | undefined> {
  const known = dataPlacesIn(state)?.namespaces ?? {};
  const volumes = planDataUsers(site)
    .filter((user) => !(user.release.name in known) && generatedSecretsOf(site, user).length > 0)
    .flatMap(({ release }) => volumesOf(site, release).filter(isClaim));
  if (volumes.length === 0) return undefined;
  const folders = await findLocalFolders(reader, withRole(site, "worker").map(accessOf));
  const found = volumes.find(({ claim }) => locationsWithFiles(folders, claim).length > 0);
  return found && `the volume ${found.claim} has data from an earlier run`;
}

async function oldBackups(site: Site, reader: Reader): Promise<string | undefined> {
  const to = site.backups?.to;
  const [server] = presentServers(site);
  if (server === undefined || to === undefined || !("folder" in to)) return undefined;
  const { folder } = to;
  const { facts } = await reader.probe(accessOf(server), {
    text: FIND_REPOSITORY,
    vars: { folder },
  });
  return facts["found"] && `${server.name}:${folder} has backups from an earlier run`;
}
