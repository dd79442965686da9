/** Everything before a replacement changes the site: it prepares the machines, shows the plan, and asks. */
import { registryFolder } from "../../components/builds";
import { withRenderedCharts } from "../../components/releases";
import { listNames } from "../../components/units";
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
import { chooseBackups } from "./choose";
import { chooseVersions, restartedReleases } from "./choose-versions";
import { surveyReleases } from "./cluster";
import { withMachine } from "./entries";
import type { Replacement } from "./journal";
import { dataOf, prepareMachines, siteWith } from "./machines";
import { keysOf, replacementFault, replacesCluster, withOffline } from "./plan";
import { previewNewSite, refuseLostData, refuseLostPins, refuseMovedBackups } from "./refusals";
import { surveyData } from "./survey";
import { isCopiedWith, planTransfers, sourceOf, type Transfer } from "./transfers";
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
    .map(({ name, user, address }) => `${name} ${user ? `${user}@` : ""}${address}`)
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
  const machines = await prepareMachines(given, others, yes, context);
  if (machines === undefined) return undefined;
  // As after `trust --replace`, or if only a data disk is new.
  const isSame = (at: number) => formers[at]!.hostKey.startsWith(machines[at]!.hostKey!);
  const foreign = machines.find(({ isNode }, at) => isNode && !isSame(at));
  if (foreign !== undefined)
    throw new UsageError(`${foreign.address} is a node of a cluster already; reinstall it first`);
  // A host that is declared offline may have missed changes of its releases, so its data are not taken.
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
  const { replacement, site } = await withSession(env, (session) =>
    planReplacement(
      args,
      { formers, running, dead, entries },
      { ...context, session, site: before },
    ),
  );
  for (const line of describe(replacement, site)) say(line);
  return yes || (await agreed(context, `replace ${names.join(" and ")}`)) ? replacement : undefined;
}

type Machines = Pick<Replacement, "formers" | "dead" | "entries"> & {
  readonly running: readonly Host[];
};

/** Runs all refusals, and then asks what only the owner can decide. @returns with the site as it will be */
async function planReplacement(
  args: ReplaceArgs,
  { formers, running, dead, entries }: Machines,
  context: CommandContext & SiteContext,
): Promise<{ replacement: Replacement; site: Site }> {
  const { stack } = args;
  const names = formers.map(({ name }) => name);
  const state = await exportState(stack, context);
  const stored = dataPlacesIn(state);
  const silent = names.filter((name) => !running.some((host) => host.name === name));
  const present = { ...context, site: withOffline(withStoredBackups(context.site, state), silent) };
  refuseMovedBackups(context.site, names, storedBackups(state));
  await refuseLostData(stack, names, stored, present);
  await previewNewSite(stack, entries, context);

  const site = withRenderedCharts(siteWith(entries, stack, context), context.project);
  const future = { ...context, site };
  const transfers = transfersOf(site, names, state);
  const releases = transfers.flatMap((transfer) =>
    transfer.kind === "volume" ? transfer.release : [],
  );
  const inCluster = await surveyReleases(restartedReleases(site, { formers, releases }), present);
  const backups = new SiteBackups(args, present);
  const situation = { transfers, stored: stored?.volumes ?? {}, running, backups, ...inCluster };
  const replacement: Replacement = {
    ...{ line: lineOf(args), startedAt: Math.floor(Date.now() / 1000), entries, formers, dead },
    running: running.map(({ name }) => name),
    keys: keysOf(state, names),
    ...inCluster,
    ...(await surveyData(situation, future)),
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

/** The site with its backups where they are, whatever folder the inventory declares for the new machine. */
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
  { copies, formers, running }: Replacement,
  transfers: readonly Transfer[],
  { backups }: Site,
): boolean {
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

function describe(
  { formers, running, dead, copies, lost, releases, choices, leftBehind }: Replacement,
  site: Site,
): string[] {
  const ofHosts = formers.flatMap(({ name, address, roles }) => [
    `${hostNamed(site, name).address} becomes ${name} (${roles.join(", ")}), with new keys for the mesh and the backups.`,
    ...(dead.includes(name)
      ? [
          `  Nothing is taken from the former machine at ${address}. If that still works, answer no and bring it online.`,
        ]
      : []),
    ...(running.includes(name)
      ? [
          `  The former machine at ${address} still runs. Its services are disabled, and its data stay on it.`,
        ]
      : []),
    ...copies
      .filter(({ host }) => host === name)
      .map(
        (copy) =>
          `  ${sourceOf(copy)} is copied from it${copy.source ? `, to ${copy.folder}` : ""}.`,
      ),
    ...(leftBehind[name] ?? []).map((line) => `  Not copied: ${line}.`),
  ]);
  return [
    "",
    ...ofHosts,
    ...(replacesCluster(site, formers)
      ? [
          "The cluster is created again, so all releases restart, and objects that the project does not declare are gone.",
        ]
      : []),
    ...(releases.length > 0
      ? [`These releases are down until the end: ${releases.join(", ")}.`]
      : []),
    ...(lost.length > 0 && !choices
      ? [
          "The backups can be read only once the machine is set up. You will see their ages then, before anything is restored.",
        ]
      : []),
    "This runs `pulumi up` twice, which also applies any other edits of the inventory.",
  ];
}
