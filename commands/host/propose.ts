/**
 * Everything before a replacement changes the site: it prepares the machines, shows the plan, and
 * asks.
 */
import { registryFolder } from "../../components/addons/builds/live/places";
import { planCopy } from "../../components/data/backups/plan-copy";
import { refuseUnkeptOnHosts } from "../../components/data/recovery/unkept";
import { listNames } from "../../components/common/units";
import { withRenderedCharts } from "../../components/releases/charts/prerender";
import { pulumiOutput } from "../pulumi-cli";
import type { Host, Site } from "../../inventory/site";
import { didYouMean } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { Machine } from "../init/arguments";
import { agreed, type CommandContext } from "../run";
import { type SiteContext, withSession } from "../site";
import { dataPlacesIn, exportState, storedBackups } from "../stack-state";
import { whoAnswers } from "../trust/handshake";
import { describeRemovedReleases, SiteBackups } from "./backups";
import { hasBackupsOnCeph, storedFsid } from "./ceph/plan";
import { surveyCeph } from "./ceph/survey";
import { chooseBackups } from "./choose";
import { chooseVersions, restartedReleases } from "./choose-versions";
import { surveyReleases } from "./cluster";
import { describeReplacement } from "./describe";
import { withMachine } from "./entries";
import type { DataPlan, Replacement } from "./journal";
import { dataOf, prepareMachines, siteWith } from "./machines";
import { keysOf, replacementFault, withOffline } from "./plan";
import { previewNewSite, refuseLostData, refuseLostPins, refuseMovedBackups } from "./refusals";
import { surveyData } from "./survey";
import {
  type HostVolume,
  isCopiedWith,
  planTransfers,
  type Transfer,
  volumesOnCeph,
} from "./transfers";
import { type RegistryOf, versionSources } from "./versions";

export interface ReplaceArgs {
  readonly stack: string;
  /** Each has the name of the host that it replaces. */
  readonly machines: readonly Machine[];
  readonly skipRepositories?: readonly string[];
  readonly yes: boolean;
}

export const lineOf = ({ machines }: ReplaceArgs) =>
  machines
    .map(
      ({ name, user, address, disks }) =>
        `${name} ${user ? `${user}@` : ""}${[address, ...disks].join(",")}`,
    )
    .join(" ");

/** @returns undefined if the user does not agree @throws UsageError, InventoryError */
export async function propose(
  args: ReplaceArgs,
  before: Site,
  context: CommandContext,
): Promise<Replacement | undefined> {
  const { stack, yes } = args;
  const { env, say } = context;
  const names = args.machines.map(({ name }) => name);
  const formers = names.map((name) => hostNamed(before, name));
  const fault = replacementFault(before, formers);
  if (fault !== undefined) throw new UsageError(fault);
  const withoutCeph = args.machines.find(
    ({ disks }, at) => disks.length > 0 && !formers[at]!.roles.includes("storage"),
  );
  if (withoutCeph !== undefined)
    throw new UsageError(
      `${withoutCeph.name} is no storage host, so write its address without disks`,
    );
  // A wrong passphrase must show before any release is stopped.
  await pulumiOutput(stack, ["stack", "export", "--show-secrets"], context);
  const others = before.hosts.filter((host) => !formers.includes(host));
  const answering = await answeringAmong(before.hosts, env);
  const silent = others.filter((host) => host.state === "present" && !answering.includes(host));
  if (silent.length > 0)
    throw new UsageError(
      `This also needs ${listNames(silent)}, which cannot be reached. Switch it on, declare it \`state: offline\`, or replace it too ` +
        `by adding: ${silent.map(({ name, user }) => `${name} ${user}@ADDRESS`).join(" ")}`,
    );

  const given = args.machines.map((machine, at) => ({ ...machine, roles: formers[at]!.roles }));
  const machines = await prepareMachines(given, others, args, context);
  if (machines === undefined) return undefined;
  // As after `trust --replace`, or if only a data disk is new.
  const isSame = (at: number) => formers[at]!.hostKey.startsWith(machines[at]!.hostKey!);
  const foreign = machines.find(({ isNode }, at) => isNode && !isSame(at));
  if (foreign !== undefined)
    throw new UsageError(`${foreign.address} is a node of a cluster already; reinstall it first`);
  // A host that is declared offline may have missed changes of its releases, so its data are not
  // taken.
  const running = formers.filter((host, at) => !isSame(at) && answering.includes(host));
  const dead = formers
    .filter((host, at) => !running.includes(host) && !machines[at]!.isNode)
    .map(({ name }) => name);
  const data = dataOf(stack, context);
  const entries = Object.fromEntries(
    machines.map((machine) => [
      machine.name,
      withMachine(data.hosts[machine.name]!, machine, data),
    ]),
  );
  const state = await exportState(stack, context);
  const leaving = names.filter((_, at) => !isSame(at));
  const { ceph, disks } = await withSession(env, (session) =>
    surveyCeph(
      { machines, running, leaving, fsid: storedFsid(state) },
      { ...context, session, site: siteWith(entries, stack, context) },
    ),
  );
  for (const [name, chosen] of Object.entries(disks))
    entries[name] = { ...entries[name], disks: chosen.map(({ path }) => path) };
  const { replacement, site } = await withSession(env, (session) =>
    planReplacement(args, { formers, running, dead, entries, ...(ceph && { ceph }) }, state, {
      ...context,
      session,
      site: before,
    }),
  );
  for (const line of describeReplacement(replacement, disks, site)) say(line);
  return yes || (await agreed(context, `replace ${names.join(" and ")}`)) ? replacement : undefined;
}

type Machines = Pick<Replacement, "formers" | "dead" | "entries" | "ceph"> & {
  readonly running: readonly Host[];
};

/**
 * Runs all refusals, and then asks what only the owner can decide.
 * @returns with the site as it will be
 */
async function planReplacement(
  args: ReplaceArgs,
  { running, ...machines }: Machines,
  state: string,
  context: CommandContext & SiteContext,
): Promise<{ replacement: Replacement; site: Site }> {
  const { stack } = args;
  const { formers, dead, entries, ceph } = machines;
  const names = formers.map(({ name }) => name);
  const stored = dataPlacesIn(state);
  const silent = names.filter((name) => !running.some((host) => host.name === name));
  const present = { ...context, site: withOffline(withStoredBackups(context.site, state), silent) };
  refuseMovedBackups(context.site, names, storedBackups(state));
  await refuseLostData(stack, names, stored, present);
  if (silent.length === 0) await refuseUnkeptOnHosts(running, present);
  await previewNewSite(stack, entries, context);

  const site = withRenderedCharts(siteWith(entries, stack, context), context.project);
  const future = { ...context, site };
  const transfers = transfersOf(site, names, state);
  const onCeph = ceph?.isNew ? volumesOnCeph(site, stored?.volumes ?? {}) : [];
  const releases = [...transfers.filter((transfer) => transfer.kind === "volume"), ...onCeph].map(
    ({ release }) => release,
  );
  const inCluster = await surveyReleases(restartedReleases(site, { formers, releases }), present);
  const backups = new SiteBackups(args, present);
  const situation = { transfers, stored: stored?.volumes ?? {}, running, backups, ...inCluster };
  const data = await surveyData(situation, future);
  const replacement: Replacement = {
    ...{ line: lineOf(args), startedAt: Math.floor(Date.now() / 1000), ...machines },
    running: running.map(({ name }) => name),
    keys: keysOf(state, names, ceph),
    ...inCluster,
    ...(ceph?.isNew ? withLostCeph(data, onCeph, site) : data),
    ...{ damaged: [], gaps: [], done: [] },
  };
  const registryOf = registriesBefore(replacement);
  await refuseLostPins(registryOf, future);
  if (replacement.lost.length > 0 && !canReadBackups(replacement, transfers, site))
    return { replacement, site };

  const choices = await chooseBackups(replacement, backups, future);
  if (dead.length > 0) await describeRemovedReleases(backups, context);
  const sources = versionSources(stack, state, registryOf, future);
  const versions = await chooseVersions({ ...replacement, choices }, backups, sources, future);
  return { replacement: { ...replacement, choices, versions }, site };
}

function withLostCeph<Plan extends DataPlan>(
  plan: Plan,
  volumes: readonly HostVolume[],
  site: Site,
): Plan {
  return {
    ...plan,
    lost: [...plan.lost, ...volumes],
    releases: [...new Set([...plan.releases, ...volumes.map(({ release }) => release)])],
    fromCopy: plan.fromCopy || (hasBackupsOnCeph(site) && planCopy(site) !== undefined),
  };
}

/**
 * The site with its backups where they are, whatever folder the inventory declares for the new
 * machine.
 */
function withStoredBackups(site: Site, state: string): Site {
  const { backups } = site;
  const folder = storedBackups(state)?.folder;
  if (!backups || !("folder" in backups.to) || folder === undefined) return site;
  return { ...site, backups: { ...backups, to: { ...backups.to, folder } } };
}

/** The declared data of these hosts. @param state as exported */
export const transfersOf = (site: Site, names: readonly string[], state: string) =>
  planTransfers(site, names, dataPlacesIn(state)?.volumes ?? {}, storedBackups(state)?.folder);

/** Whether the repositories that the new site will have can be read before it is set up. */
function canReadBackups(
  { copies, formers, running, ceph }: Replacement,
  transfers: readonly Transfer[],
  site: Site,
): boolean {
  const { backups } = site;
  if (ceph?.isNew && hasBackupsOnCeph(site)) return false;
  // An external server admits only a host's own key to its repository.
  if (backups && !("folder" in backups.to)) return running.length === formers.length;
  const repositories = transfers.find(({ kind }) => kind === "backups");
  return !repositories || copies.some((copy) => isCopiedWith(repositories, copy));
}

const registriesBefore =
  ({ formers, copies }: Replacement): RegistryOf =>
  (builder) => {
    const isCopied = copies.some(
      ({ host, folder }) => host === builder.name && folder === registryFolder,
    );
    // A new machine has images only if it has the former one's disk.
    return isCopied ? formers.find(({ name }) => name === builder.name)! : builder;
  };

function hostNamed({ hosts }: Site, name: string): Host {
  const found = hosts.find((host) => host.name === name);
  if (found !== undefined) return found;
  throw new UsageError(
    `there is no host ${name}; ${didYouMean(
      name,
      hosts.map((host) => host.name),
    )}\nIf you have removed it from the inventory, undo that edit first.`,
  );
}

/** Those that are declared present, and show their pinned host keys. */
export function answeringAmong(hosts: readonly Host[], env: NodeJS.ProcessEnv): Promise<Host[]> {
  const present = hosts.filter(({ state }) => state === "present");
  return withSession(env, async (_, pool) => {
    const answers = await Promise.all(present.map((host) => whoAnswers(accessOf(host), pool)));
    return present.filter((_host, at) => answers[at] === "itself");
  });
}
