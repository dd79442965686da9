import { releaseNamed } from "../../components/data/recovery/release-named";
import { command, didYouMean } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { siteBeforeLock } from "../stack-site";
import { withCluster } from "./cluster";
import type { Container } from "./list";

interface KubectlArgs {
  readonly stack: string;
  /** What is passed on. */
  readonly passed: readonly string[];
}

/**
 * Croft's own arguments end at `--`, or before the first word that it has no use for.
 * @param words how many it takes
 */
function split(line: readonly string[], words: number) {
  const isWord = (arg: string, at: number) => !arg.startsWith("-") && line[at - 1] !== "--stack";
  const at = line.findIndex(
    (arg, n) => arg === "--" || line.slice(0, n + 1).filter(isWord).length > words,
  );
  if (at < 0) return { own: line, passed: [] };
  return { own: line.slice(0, at), passed: line.slice(line[at] === "--" ? at + 1 : at) };
}

export const kubectlCommand: Command<KubectlArgs, number> = {
  usage: `${command("kubectl", "[--stack STACK] -- ARGUMENT...")}

Runs the kubectl of a control plane as the cluster's administrator, with your terminal or pipes, and exits with its status.
File names and forwarded ports are those of that host, so pass a file like this: ${command("kubectl", "-- apply -f - <pod.yaml")}`,
  unattended: true,
  ownArguments: (line) => split(line, 0).own,
  parse(line) {
    const { own, passed } = split(line, 0);
    return { stack: parseStackLine(own, {}).stack, passed };
  },
  work: ({ stack, passed }, context) =>
    withCluster(stack, siteBeforeLock(stack, context), context, (cluster) =>
      cluster.kubectl(passed),
    ),
};

/**
 * A running instance of a container, and a ready one if there is any.
 * @param target "RELEASE/CONTAINER", or a release for its only container or the one with its name
 * @throws UsageError
 */
export function chooseContainer(target: string, all: readonly Container[]): Container {
  const [release] = target.split("/");
  const nameOf = (container: Container) => `${container.release}/${container.container}`;
  const names = [...new Set(all.filter((container) => container.release === release).map(nameOf))];
  if (names.length === 0)
    throw new UsageError(`${release} has no containers; \`${command("up")}\` installs it`);
  const wanted =
    target !== release ? target : names.length === 1 ? names[0] : `${release}/${release}`;
  const instances = all.filter((container) => nameOf(container) === wanted);
  if (instances[0] === undefined)
    throw new UsageError(
      `${target} ${target === release ? "has several containers" : "is not a container"}; ${didYouMean(target, names)}`,
    );
  const [chosen] = ["running", "not ready"].flatMap((state) =>
    instances.filter((container) => container.state === state),
  );
  if (chosen === undefined)
    throw new UsageError(
      `${wanted} is not running (${instances[0].state}); \`${command("logs", wanted)}\` has its last log lines`,
    );
  return chosen;
}

export const execCommand: Command<KubectlArgs & { readonly target: string }, number> = {
  usage: `${command("exec", "RELEASE[/CONTAINER] [--stack STACK] [-- COMMAND [ARGUMENT...]]")}

Runs a command in a container, by default \`sh\`, and exits with its status. It gets a terminal unless you redirect a stream,
and pipes carry binary data in both directions. Without CONTAINER, it takes the only one, or the one named like the release.

  ${command("exec", "wiki/db -- pg_dump -U wiki >wiki.sql")}
  ${command("exec", "wiki/db -- psql -U wiki <wiki.sql")}`,
  unattended: true,
  ownArguments: (line) => split(line, 1).own,
  parse(line) {
    const { own, passed } = split(line, 1);
    const { stack, positionals } = parseStackLine(own, {});
    if (!positionals[0])
      throw new UsageError("name a release or a container, like wiki or wiki/db");
    return { stack, target: positionals[0], passed: passed.length > 0 ? passed : ["sh"] };
  },
  work({ stack, target, passed }, context) {
    const site = siteBeforeLock(stack, context);
    releaseNamed(site, target.split("/")[0]!);
    return withCluster(stack, site, context, async (cluster) =>
      cluster.exec(chooseContainer(target, await cluster.containers()), passed),
    );
  },
};
