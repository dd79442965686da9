import { controlPlane } from "../../components/data/recovery/with-lease";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import { type Site, withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf, type HostAccess } from "../../provider/access";
import { quote, shellScripts } from "../../provider/shell-file";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { withSession } from "../site";
import { ownershipOf } from "../stack-state";
import { attach, hasTerminal } from "./attach";
import { type Container, parseContainers } from "./list";

const script = shellScripts(__dirname, "containers.sh", nodeConstants);
const call = (name: string, args: readonly string[]) =>
  `set -- ${args.map(quote).join(" ")}\n${script(`${name} "$@"`)}`;

/** A site's cluster, through the kubectl of a control plane. */
export interface ClusterShell {
  /** Those of the releases. */
  containers(): Promise<Container[]>;
  /**
   * Working sets in bytes, by "NAMESPACE/POD/CONTAINER". A node that does not answer is left out.
   */
  memory(): Promise<Map<string, number | undefined>>;
  /** With this process's standard streams. @returns its exit code */
  kubectl(args: readonly string[]): Promise<number>;
  /** Likewise, a command in a running container. */
  exec(container: Container, args: readonly string[]): Promise<number>;
}

/** @see k8s.io/kubelet/pkg/apis/stats/v1alpha1 */
interface Usage {
  readonly pods?: readonly {
    readonly podRef: { readonly namespace: string; readonly name: string };
    readonly containers?: readonly { name: string; memory?: { workingSetBytes?: number } }[] | null;
  }[];
}

/** @throws UsageError if there is no cluster */
export function withCluster<T>(
  stack: string,
  site: Site,
  context: CommandContext,
  work: (cluster: ClusterShell) => Promise<T>,
): Promise<T> {
  const { env, say } = context;
  return withSession(env, async (session, pool) => {
    const access = await controlPlane({ site, session, say });
    if (access === undefined)
      throw new UsageError(
        `${site.name} has no cluster yet; ${site.kubernetes ? "" : "add a `kubernetes` section, and "}run \`${command("up")}\``,
      );
    /** What the user runs there may write. */
    const attachTo = async (host: HostAccess, text: string) => {
      await ownershipOf(stack, context).requireAll(session, [host]);
      return attach(pool, host, text);
    };
    return work({
      async containers() {
        const { facts, stderr } = await session.probe(access, { text: script("list_workloads") });
        if (facts["objects"] === undefined) throw new Error(`${access.host}: ${stderr.trim()}`);
        return parseContainers(facts["objects"], site.releases);
      },
      async memory() {
        const nodes = withRole(site, "worker").filter(({ state }) => state === "present");
        const answers = await Promise.all(
          nodes.map(({ name: node }) =>
            session.probe(access, { text: script("read_usage"), vars: { node } }),
          ),
        );
        const pods = answers.flatMap(
          ({ code, stdout }) => (code === 0 && (JSON.parse(stdout) as Usage).pods) || [],
        );
        return new Map(
          pods.flatMap(({ podRef, containers }) =>
            (containers ?? []).map(({ name, memory }) => [
              `${podRef.namespace}/${podRef.name}/${name}`,
              memory?.workingSetBytes,
            ]),
          ),
        );
      },
      kubectl: (args) => attachTo(access, call("own_kubectl", args)),
      exec({ host, id }, args) {
        const node = site.hosts.find(({ name }) => name === host);
        if (node === undefined)
          throw new UsageError(`it runs on ${host}, which is not in the inventory`);
        const options = hasTerminal() ? ["--tty", "--env", "TERM=xterm"] : [];
        return attachTo(accessOf(node), call("exec_in_container", [...options, id!, ...args]));
      },
    });
  });
}
