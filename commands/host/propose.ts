/** Everything before a replacement changes the site: it prepares the machines, shows the plan, and asks. */
import { withRenderedCharts } from "../../components/releases/charts/prerender";
import { listNames } from "../../components/units";
import { pulumiOutput } from "../../inventory/pulumi-cli";
import type { Host, Site } from "../../inventory/site";
import { didYouMean } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { Machine } from "../init/arguments";
import { agreed, type CommandContext } from "../run";
import { withSession } from "../site";
import { exportState } from "../stack-state";
import { whoAnswers } from "../trust/handshake";
import { chooseBackups } from "./choose";
import { withMachine } from "./entries";
import type { Replacement } from "./journal";
import { dataOf, prepareMachines, siteWith } from "./machines";
import { backupFolderOf, keysOf, replacementFault, replacesCluster, withOffline } from "./plan";
import { surveyData } from "./survey";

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
    machines.map((one) => [one.name, withMachine(data.hosts[one.name]!, one, data)]),
  );
  const site = withRenderedCharts(siteWith(entries, stack, context), context.project);

  return withSession(env, async (session) => {
    const replacement: Replacement = {
      ...{ line: lineOf(args), startedAt: Math.floor(Date.now() / 1000), entries, formers, dead },
      running: running.map(({ name }) => name),
      keys: keysOf(await exportState(stack, context), names),
      ...(await surveyData(names, running, { ...context, site, session })),
      ...{ damaged: [], gaps: [], done: [] },
    };
    const to = site.backups?.to;
    const isReadable = !to || ("folder" in to && !names.includes(backupFolderOf(site)?.host ?? ""));
    const choices = isReadable
      ? await chooseBackups(replacement, args, {
          ...context,
          site: withOffline(site, names),
          session,
        })
      : undefined;
    for (const line of describe({ ...replacement, choices }, site)) say(line);
    return yes || (await agreed(context, `replace ${names.join(" and ")}`))
      ? { ...replacement, choices }
      : undefined;
  });
}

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
  { formers, running, dead, copies, lost, releases, choices }: Replacement,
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
      .map(({ folder }) => `  ${folder} is copied from it.`),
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
