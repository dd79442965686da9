import { releaseNamed } from "../../components/data/recovery/release-named";
import { renderDiagnoses } from "../../components/releases/diagnosis/diagnose";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { parseStackLine } from "../command-line";
import { examineReleases } from "../examine-releases";
import type { Command, CommandContext } from "../run";
import { siteBeforeLock } from "../stack-site";
import { printable, table } from "../table";
import { withCluster } from "./cluster";
import type { Container } from "./list";

interface PsArgs {
  readonly stack: string;
  /** Empty for all. */
  readonly releases: readonly string[];
  readonly json: boolean;
}

export const psCommand: Command<PsArgs> = {
  usage: `${command("ps", "[RELEASE...] [--stack STACK] [--json]")}

Lists each container of the releases with its version, host, state, restarts and memory. The memory is the working set
that the kubelet has last measured. For a release that is not ready, it adds the cause, the last log lines and the field to change.

  --json   print a list with the fields release, container, image, version, namespace, pod, id, host, state, restarts and
           memoryBytes; what is unknown is null`,
  unattended: true,
  parse(line) {
    const { stack, values, positionals } = parseStackLine(line, { json: { type: "boolean" } });
    return { stack, releases: positionals, json: values.json ?? false };
  },
  async work({ stack, releases, json }, context) {
    const site = siteBeforeLock(stack, context);
    const wanted =
      releases.length > 0 ? releases.map((name) => releaseNamed(site, name)) : site.releases;
    const containers = await withCluster(stack, site, context, async (cluster) => {
      const [all, memory] = await Promise.all([cluster.containers(), cluster.memory()]);
      const found = all.filter(({ release }) => wanted.some(({ name }) => name === release));
      return found.map((container) => ({
        ...container,
        memoryBytes:
          memory.get(`${container.namespace}/${container.pod}/${container.container}`) ?? null,
      }));
    });
    const rows = [
      ["CONTAINER", "VERSION", "HOST", "STATE", "RESTARTS", "MEMORY"],
      ...containers.map(({ release, container, version, host, state, restarts, memoryBytes }) => [
        `${release}/${container}`,
        version,
        host ?? "-",
        state,
        String(restarts),
        memoryBytes === null ? "-" : `${Math.ceil(memoryBytes / 2 ** 20)} MiB`,
      ]),
      ...wanted
        .filter(({ name }) => !containers.some(({ release }) => release === name))
        .map(({ name }) => [name, "-", "-", "no containers", "-", "-"]),
    ];
    context.say(
      json ? JSON.stringify(containers, undefined, 2) : table(rows).map(printable).join("\n"),
    );
    if (!json) await explainProblems(site, containers, context);
    return true;
  },
};

/** A container in one of these states needs no explanation. */
const plainStates = ["running", "stopped", "stopping", "scheduled", "host not ready"];

async function explainProblems(
  site: Site,
  containers: readonly Container[],
  { env, say }: CommandContext,
) {
  const troubled = containers.filter(
    ({ pod, state }) => pod !== null && !plainStates.includes(state),
  );
  const hosts = site.hosts.filter(({ state }) => state === "present");
  const names = troubled.map(({ release }) => release);
  const examinations = await examineReleases(site, names, hosts, env);
  for (const { name } of site.releases) {
    const { diagnoses = [] } = examinations.get(name) ?? {};
    if (diagnoses.length > 0)
      say(["", ...renderDiagnoses(`${name} is not ready`, diagnoses)].map(printable).join("\n"));
  }
}
