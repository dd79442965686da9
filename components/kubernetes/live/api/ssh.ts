import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { readyControlPlane } from "../membership/members";
import { nodeConstants } from "../shell";
import { KubernetesApi, type Request, SilentApiError } from "./api";
import type { Answer } from "./exchange";

/** Exit code of a host that is not a member of a cluster. */
export const noMember = 9;

const text = shellScripts(__dirname, "ssh.sh", { ...nodeConstants, NO_MEMBER: noMember })(
  "request_api",
);

/** The host is in no cluster. */
export class NoClusterError extends SilentApiError {}

/**
 * Through a control plane, which needs neither a kubeconfig nor the load balancers. Reads that are
 * requested together share one round trip. With a mere `Reader`, it can only read.
 */
export class SshApi<Hosts extends Reader = Session> extends KubernetesApi {
  readonly server: string;

  constructor(
    readonly session: Hosts,
    readonly access: HostAccess,
  ) {
    super();
    this.server = access.host;
  }

  /** @throws Error if no control plane is available */
  static async through(session: Session, members: readonly HostAccess[]): Promise<SshApi> {
    return new SshApi(session, await readyControlPlane(session, members));
  }

  protected async send(request: Request): Promise<Answer> {
    const { method, path, accept = "application/json", type = "", body } = request;
    const isRead = method === "GET";
    const script = { text, vars: { method, path, accept, type, seconds: isRead ? "15" : "60" } };
    // A body travels on stdin, so it may be a Secret.
    const options = body === undefined ? {} : { stdin: JSON.stringify(body) };
    const { code, stdout, stderr } = await (isRead
      ? this.session.probe(this.access, script)
      : (this.session as Reader as Session).run(this.access, script, options));
    if (code === noMember) throw new NoClusterError(this.server, "it has not joined a cluster");
    if (code !== 0) throw this.silent(`reading ${path}: ${stderr.trim() || "no answer"}`);
    const end = stdout.lastIndexOf("\n");
    return { status: Number(stdout.slice(end + 1)), body: stdout.slice(0, end) };
  }
}
