import { logServerOf } from "../../components/addons/logs/plan";
import { logsUrl } from "../../components/addons/logs/render";
import { type Host, isNode, type Site } from "../../inventory/site";
import { didYouMean } from "../../inventory/suggest";
import type { Script } from "../../provider/kind";
import { shellScripts } from "../../provider/shell-file";
import { UsageError } from "../command-line";
import { type LogLine, parseCollected, parseJournal, parsePodFiles } from "./formats";

const script = shellScripts(__dirname, "logs.sh");

/** A host that has some of the wanted logs. */
export interface Source {
  readonly host: Host;
  /** A function of logs.sh, without the period and the limit. */
  readonly script: Script;
  readonly parse: (lines: string) => LogLine[];
  /** How long a line may take to get there. */
  readonly lagSeconds: number;
}

/**
 * @param name of a host, a release or "RELEASE/CONTAINER", or with "release/" or "host/" in front
 * @throws UsageError
 */
function subjectOf(
  site: Site,
  name: string,
): { host: Host } | { namespace: string; container?: string } {
  const host = site.hosts.find((host) => [host.name, `host/${host.name}`].includes(name));
  const release = site.releases.find((release) =>
    [release.name, `release/${release.name}`].includes(name),
  );
  if (host && release)
    throw new UsageError(
      `${name} is both a release and a host; write release/${name} or host/${name}`,
    );
  if (host) return { host };
  if (release) return { namespace: release.namespace };
  const [, owner, container] = /^(?:release\/)?([^/]+)\/([a-z\d-]+)$/.exec(name) ?? [];
  const { namespace, programs } = site.releases.find((release) => release.name === owner) ?? {};
  if (namespace && container) {
    // The inventory names neither a chart's containers nor Croft's own.
    const names = programs?.map((container) => `${owner}/${container.name}`);
    if (!names || names.includes(`${owner}/${container}`) || container.includes("--"))
      return { namespace, container };
    throw new UsageError(`${name} is not a container; ${didYouMean(name, names)}`);
  }
  const known = [...site.releases, ...site.hosts].map((owner) => owner.name);
  throw new UsageError(`${name} is neither a release nor a host; ${didYouMean(name, known)}`);
}

/**
 * Where to read the logs of a release or a host: in VictoriaLogs if the site has it, or else on the
 * hosts that wrote them.
 * @param direct read the hosts in any case
 * @throws UsageError
 */
export function sourcesOf(site: Site, name: string, direct: boolean): Source[] {
  const subject = subjectOf(site, name);
  const server = logServerOf(site);
  if (server?.state === "present" && !direct) {
    const query =
      "host" in subject
        ? `remote_ip:=${JSON.stringify(subject.host.meshAddress)}`
        : `kubernetes.pod_namespace:=${JSON.stringify(subject.namespace)}` +
          (subject.container
            ? ` kubernetes.container_name:=${JSON.stringify(subject.container)}`
            : "");
    const vars = { url: logsUrl, query };
    return [
      {
        host: server,
        script: { text: script("collected_logs"), vars },
        parse: parseCollected,
        lagSeconds: 10,
      },
    ];
  }
  if ("namespace" in subject) {
    const reading = { text: script("pod_logs"), vars: { ...subject, folder: "/var/log/pods" } };
    return site.hosts
      .filter((host) => isNode(host) && host.state === "present")
      .map((host) => ({ host, script: reading, parse: parsePodFiles, lagSeconds: 2 }));
  }
  const { host } = subject;
  if (host.state !== "present")
    throw new UsageError(`${host.name} is declared ${host.state}, so its journal cannot be read`);
  return [{ host, script: { text: script("journal_logs") }, parse: parseJournal, lagSeconds: 2 }];
}
