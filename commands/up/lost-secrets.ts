/** Tells a secret that is lost from one that never existed. Nothing would open the old data with a new one. */
import { presentServers } from "../../components/data/backups";
import { generatedSecretsOf, planDataUsers, seedSetting } from "../../components/releases";
import { stackFileAdvice } from "../../components/common/secrets";
import {
  findLocalFolders,
  isClaim,
  locationsWithFiles,
  volumesOf,
} from "../../components/data/volumes";
import { type Site, withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import type { Reader } from "../../provider/kind";
import { UsageError } from "../command-line";
import { dataPlacesIn, resourcesIn } from "../stack-state";

export const backupSetting = "backupPassphrase";

const FIND_REPOSITORY =
  'for config in "$folder"/*/config; do [ ! -f "$config" ] || fact found yes; done';

/**
 * @param missing the secrets that are about to be generated
 * @param state as exported
 * @throws UsageError if backups or volumes depend on one of them
 */
export async function refuseLostSecrets(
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
    "To begin without the old data, move them away, or see docs/recovery.md#the-stack-file-is-lost",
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
