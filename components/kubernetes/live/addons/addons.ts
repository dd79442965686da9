import type { HostAccess } from "#provider/access";
import type { Answer, Reader, Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import {
  corefileMap,
  dnsIn,
  type Faults,
  faultsOf,
  addonRecord,
  recordOf,
  objects,
  parts,
  placementIn,
  accounts,
} from "./addon-objects";
import { administrators, bindAdministrators } from "./administrators";
import type { Dns } from "./dns";
import { transientConfigFile, transientConfigLines } from "../node/files";
import { settledCluster } from "../inputs";
import { readyControlPlane } from "../membership/members";
import { outlivedPods, restartOutlived } from "../pods/outlived";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "../objects.sh", {
  ...nodeConstants,
  ADDON_OBJECTS: [...objects, addonRecord],
  TRANSIENT_CONFIG_FILE: transientConfigFile,
  COREFILE_MAP: corefileMap,
});
const read = { text: script("read_addon_objects") };
const create = { text: script("make_addons") };
const replace = { text: script("replace_objects") };
const drop = { text: script("drop_corefile") };
const keep = { text: script("keep_objects") };

/** The state of what kubeadm has created in a cluster. */
export interface AddonsStatus extends Dns {
  /** "in place", or what is wrong with it. */
  readonly addons: string;
}

/**
 * If no API answers, nothing counts as wrong, since other resources report that. If reading the
 * objects is forbidden, the administrators have lost their permissions.
 */
export async function addonsStatus(
  reader: Reader,
  members: readonly HostAccess[],
  declared: Dns,
): Promise<AddonsStatus> {
  const [{ found, forbidden }, outlived] = await Promise.all([
    fetchAddons(reader, members),
    outlivedPods(reader, members),
  ]);
  if (found === undefined)
    return {
      addons: forbidden ? `missing or edited: ${administrators}` : settledCluster.addons,
      corefile: declared.corefile,
      ...placementIn(declared),
    };
  const living = dnsIn(found, declared);
  const { missing, edits, unknown } = faultsOf(found, living);
  const stalePods = accounts.flatMap((account) => outlived[account] ?? []);
  const problems = [
    ...(missing.length === 0 ? [] : [`missing: ${missing.join(", ")}`]),
    ...(edits.length === 0 ? [] : [`edited: ${edits.join("; ")}`]),
    ...(unknown.length === 0 ? [] : [`no copy to compare with: ${unknown.join(", ")}`]),
    ...(stalePods.length === 0 ? [] : [`older than their account: ${stalePods.join(", ")}`]),
  ];
  return { addons: problems.join("; ") || settledCluster.addons, ...living };
}

/**
 * Creates what is missing or was never compared, restores what was edited, and recreates pods that
 * are older than their service account.
 *
 * @param candidates control planes, each with kubeadm's configuration for it
 * @throws Error if no control plane's API returns the objects
 */
export async function restoreAddons(
  session: Session,
  candidates: readonly { readonly access: HostAccess; readonly configuration: string }[],
  dns: Dns,
): Promise<void> {
  const members = candidates.map(({ access }) => access);
  const configurationOf = (host: HostAccess) =>
    candidates.find(({ access }) => access === host)!.configuration;
  let fetched = await fetchAddons(session, members);
  if (fetched.forbidden) {
    const through = await readyControlPlane(session, members);
    await bindAdministrators(session, through, configurationOf(through));
    fetched = await fetchAddons(session, members);
  }
  const { missing, unknown } = await restoreEdited(session, members, fetched.found, dns);
  const faulty = parts
    .filter((part) =>
      part.objects.some((object) => missing.includes(object) || unknown.includes(object)),
    )
    .map(({ phase }) => phase);
  if (faulty.length > 0) {
    const through = await readyControlPlane(session, members);
    const script = { ...create, vars: { faulty: faulty.join("\n") } };
    await session.run(through, script, { stdin: transientConfigLines(configurationOf(through)) });
    await recordAddons(session, through);
    // kubeadm has just created its own.
    await restoreEdited(session, members, (await fetchAddons(session, members)).found, dns);
  }
  await restartOutlived(session, members, accounts);
}

/** Restores those of the found objects that were edited. @returns what was wrong */
async function restoreEdited(
  session: Session,
  members: readonly HostAccess[],
  found: Fetched["found"],
  dns: Dns,
): Promise<Faults> {
  if (found === undefined) throw new Error("no API server returned kubeadm's objects");
  const faults = faultsOf(found, dns);
  if (Object.keys(faults.edited).length > 0)
    await replaceObjects(session, await readyControlPlane(session, members), faults.edited);
  return faults;
}

async function replaceObjects(session: Session, through: HostAccess, wanted: Faults["edited"]) {
  const lines = Object.entries(wanted).map(
    ([name, object]) => `${name} ${JSON.stringify(object)}\n`,
  );
  if (lines.length > 0) await session.run(through, replace, { stdin: lines.join("") });
}

/**
 * Whether any API returns the objects, or would after `restoreAddons` has restored the
 * administrators' permissions.
 */
export async function canReadAddons(reader: Reader, members: readonly HostAccess[]) {
  const { found, forbidden } = await fetchAddons(reader, members);
  return found !== undefined || forbidden;
}

/**
 * Runs a command of kubeadm that may replace the addons, records them, and puts the cluster's DNS
 * back where it was.
 * @param through a ready control plane
 */
export async function whileReplacingAddons(
  session: Session,
  through: HostAccess,
  work: () => Promise<unknown>,
): Promise<void> {
  const dns = dnsIn(await awaitAddons(session, through), { corefile: "", dnsHosts: 1 });
  await work();
  // If something fails from here on, the next run must not restore their old version from an old
  // record.
  await recordAddons(session, through);
  const { edited } = faultsOf(await awaitAddons(session, through), dns);
  await replaceObjects(session, through, edited);
}

/** Deletes the Corefile that was declared until now: kubeadm creates its own if there is none. */
export async function dropCorefile(
  session: Session,
  members: readonly HostAccess[],
): Promise<void> {
  await session.run(await readyControlPlane(session, members), drop);
}

/**
 * Records the objects as they are: to be called when kubeadm has just created them, through a ready
 * control plane.
 * @param only what it has created. @default all of them
 * @throws Error if its API does not return them within a minute
 */
export async function recordAddons(
  session: Session,
  through: HostAccess,
  only: readonly string[] = objects,
): Promise<void> {
  await session.run(through, keep, { stdin: recordOf(await awaitAddons(session, through), only) });
}

async function awaitAddons(session: Session, through: HostAccess): Promise<string> {
  const query = async () => (await session.probe(through, read)).facts["found"];
  const found = await poll(session, 60, query);
  if (found === undefined)
    throw new Error(`the API of ${through.host} did not return kubeadm's objects`);
  return found;
}

interface Fetched {
  /** The objects, from the first API that returns them. */
  readonly found: string | undefined;
  /** No API did, because the administrator may not read them. */
  readonly forbidden: boolean;
}

async function fetchAddons(reader: Reader, members: readonly HostAccess[]): Promise<Fetched> {
  const results = await firstThenOthers(
    members,
    async (access): Promise<Answer["facts"]> =>
      (await reader.probe(access, read).catch(() => undefined))?.facts ?? {},
    (facts) => facts["found"] !== undefined,
  );
  const found = results.map((facts) => facts["found"]).find((fact) => fact !== undefined);
  const forbidden =
    found === undefined && results.some((facts) => facts["forbidden"] !== undefined);
  return { found, forbidden };
}
