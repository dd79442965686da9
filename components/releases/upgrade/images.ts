import { parseImage, registryOf, taggedImage } from "#inventory/image-reference";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { fieldsOf } from "../../kubernetes/live/api/fields";
import { unlimitedSeconds } from "../../data/lifecycle/watchdog";
import { nodeConstants } from "../../kubernetes/live/shell";
import type { Values } from "../render/values";
import { isBuiltImage } from "../schema/build";
import { containersIn, podsIn, type Versions } from "./versions";
import type { ChartInputs } from "../live/chart/render";
import type { ImageNode } from "./inputs";

/** A revision that is about to start. */
export interface Upcoming {
  /** Of charts/programs. They say where its pods may run, and have the logins of registries. */
  readonly values: Values;
  readonly versions: Versions;
  /**
   * The images that it has run before. One node with such an image is enough, so that a rollback
   * does not depend on a registry.
   */
  readonly known: Versions;
  /** @default absent: it is a release from images */
  readonly chart?: Pick<ChartInputs, "pulls" | "logins"> | false;
}

/** The nodes on which each image may be needed. Builds distribute their own. */
export function planPulls({ values, versions, chart }: Upcoming, nodes: readonly ImageNode[]) {
  if (chart)
    return Object.entries(chart.pulls).map(([image, names]) => ({
      image,
      hosts: nodes
        .map(({ access }) => access)
        .filter(({ host, offline }) => names.includes(host) && offline !== true),
    }));
  return containersIn(values).flatMap(({ name, pod }) => {
    const { host, architecture, replicas } = fieldsOf(podsIn(values)[pod]);
    const image = versions[name];
    if (image === undefined || replicas === 0 || isBuiltImage(image)) return [];
    const fits = (node: ImageNode) =>
      host === undefined
        ? !node.isTainted && node.architecture === (architecture ?? node.architecture)
        : node.access.host === host;
    const hosts = nodes.filter(fits).map(({ access }) => access);
    return { image, hosts: hosts.filter(({ offline }) => offline !== true) };
  });
}

/**
 * containerd ends a pull that makes no progress. @throws Error that names the image and the node
 */
export async function pullImages(
  session: Session,
  upcoming: Upcoming,
  nodes: readonly ImageNode[],
  onProgress = (text: string) => session.progress(text),
): Promise<void> {
  for (const { image, hosts } of planPulls(upcoming, nodes)) {
    const parsed = parseImage(image)!;
    const { username, password } = fieldsOf(
      fieldsOf((upcoming.chart || upcoming.values)["logins"])[registryOf(parsed)],
    );
    const login = username === undefined ? "" : `${String(username)}:${String(password)}`;
    const vars = { image, secret_login: Buffer.from(login).toString("base64") };
    const pulls = hosts.map((access) =>
      session.run(
        access,
        {
          text: shellScripts(__dirname, "images.sh", nodeConstants)("pull_image"),
          vars: { ...vars, node: access.host },
        },
        { timeoutSeconds: unlimitedSeconds, onProgress },
      ),
    );
    const errors = (await Promise.allSettled(pulls)).flatMap((result) =>
      result.status === "rejected" ? (result.reason as Error) : [],
    );
    const isEnough = errors.length < hosts.length && Object.values(upcoming.known).includes(image);
    if (errors[0] === undefined || isEnough) continue;
    const text = `${taggedImage(parsed)} cannot be pulled on ${errors[0].message.trim()}`;
    // A chart's pod may have an image pull secret of its own, or an affinity that keeps it from
    // that node.
    const mayStart = errors.every(
      ({ message }) =>
        (login === "" && /unauthorized|denied|forbidden|authorization failed/i.test(message)) ||
        (errors.length < hosts.length && message.includes("no match for platform")),
    );
    if (!upcoming.chart || !mayStart) throw new Error(text);
    session.progress(`${text}; the kubelet will try`, "warning");
  }
}
