import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { Get } from "../../kubernetes/live/api/helm-records";
import { readyControlPlane } from "../../kubernetes/live/membership/members";
import { nodeConstants } from "../../kubernetes/live/shell";

/** The functions of upgrade.sh. */
export const upgradeScript = shellScripts(__dirname, "upgrade.sh", nodeConstants);

/** The API through `kubectl` on a control plane, for commands too, which have no kubeconfig. */
export class Cluster {
  constructor(
    readonly session: Session,
    readonly access: HostAccess,
  ) {}

  /** @throws Error if no control plane is available */
  static async through(session: Session, members: readonly HostAccess[]): Promise<Cluster> {
    return new Cluster(session, await readyControlPlane(session, members));
  }

  /** A response as it is; undefined if the object does not exist. @throws Error with the API's message */
  readonly text = async (path: string): Promise<string | undefined> => {
    const script = { text: upgradeScript("get_path"), vars: { path } };
    const { code, stdout, stderr } = await this.session.probe(this.access, script);
    if (code === 0) return stdout;
    if (stderr.includes("(NotFound)")) return undefined;
    throw new Error(`${this.access.host}: reading ${path}: ${stderr.trim() || "no answer"}`);
  };

  readonly get: Get = async (path) => {
    const text = await this.text(path);
    return text === undefined ? undefined : (JSON.parse(text) as unknown);
  };

  /** Creates or replaces objects, in their order. They travel on stdin, so they may be Secrets. */
  async apply(items: readonly object[]): Promise<void> {
    const stdin = JSON.stringify({ apiVersion: "v1", kind: "List", items });
    await this.session.run(this.access, { text: upgradeScript("apply_objects") }, { stdin });
  }
}

/** The objects of a collection. */
export async function itemsAt<T>(get: Get, path: string): Promise<readonly T[]> {
  const list = (await get(path, "application/json")) as { items?: readonly T[] } | undefined;
  return list?.items ?? [];
}
