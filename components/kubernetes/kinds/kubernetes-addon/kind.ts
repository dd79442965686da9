import type { HostAccess } from "#provider/access";
import type { Answer, Kind, Live, Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { RemoteError } from "#provider/ssh/errors";
import { noMember } from "../../live/api/ssh";
import { readyControlPlane, controlPlaneStatuses } from "../../live/membership/members";
import { outlivedPods, restartOutlived } from "../../live/pods/outlived";
import { nodeConstants } from "../../live/shell";
import { liveObjects } from "./difference";
import { expandNodePeers } from "../../node-peers";
import type { AddonInputs } from "./resource";

const flags = "--server-side --force-conflicts --field-manager=croft -f -";

/** How long an update waits for the repair of the control planes. */
const repairSeconds = 300;

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  APPLY_FLAGS: flags,
  NO_MEMBER: noMember,
});
const apply = { text: script("apply_addon") };
const compare = { text: script("compare_addon") };
const restart = { text: script("restart_readers") };
const remove = { text: script("remove_addon") };

export const kind: Kind<AddonInputs> = {
  type: "croft:kubernetes:Addon",
  onChange: {
    cluster: "replace",
    addon: "replace",
    members: "silent",
    objects: "update",
    order: "silent",
    comparison: "update",
  },

  id: ({ cluster, addon }) => `${cluster}/${addon}`,

  describe: ({ op, inputs: { addon, cluster } }) =>
    ({
      create: { verb: "apply", object: `${addon} to ${cluster}` },
      update: { verb: "update", object: `${addon} in ${cluster}` },
      delete: { verb: "remove", object: `${addon} from ${cluster}` },
    })[op],

  async read(reader, declared) {
    const script = { ...compare, vars: { objects: documents(declared) } };
    const [results, outlived] = await Promise.all([
      firstThenOthers(
        declared.members,
        async (access) => ({
          access,
          answer: await reader.probe(access, script).catch(() => null),
        }),
        ({ answer }) => answer?.code === 0,
      ),
      outlivedPods(reader, declared.members),
    ]);
    const compared = results.find(({ answer }) => answer?.code === 0)?.answer;
    if (compared) return liveOf(declared, compared, outlived);
    const reasons = results.flatMap(({ access: { host }, answer }) => {
      if (answer === null) return [`${host} cannot be reached`];
      return answer.code === noMember ? [] : [`${host}: ${answer.stderr.trim()}`];
    });
    if (reasons.length === 0) return undefined;
    return { inputs: { ...declared, comparison: `unknown: ${reasons.join("; ")}` } };
  },

  async create(session, inputs) {
    await applyObjects(session, inputs);
  },

  async update(session, olds, news) {
    const wasUnreachable = olds.comparison !== news.comparison;
    const through = await (wasUnreachable ? applyAfterOutage : applyObjects)(session, news);
    const accounts = news.order.flatMap((key) => /^ServiceAccount (.*)/.exec(key)?.[1] ?? []);
    await restartOutlived(session, news.members, accounts);
    const readers = staleReaders(olds, news).join("\n");
    if (readers !== "") await session.run(through, { ...restart, vars: { readers } });
    const gone = Object.keys(olds.objects).filter((key) => !(key in news.objects));
    if (gone.length === 0) return;
    await session.run(through, remove, {
      stdin: documents({ ...olds, order: gone }),
    });
  },

  async delete(session, inputs) {
    const { found, unreachable } = await controlPlaneStatuses(session, inputs.members);
    // The objects were deleted with the cluster.
    if (unreachable.length === 0 && !found.some(({ member }) => member)) return;
    const through = await readyControlPlane(session, inputs.members);
    await session.run(through, remove, {
      stdin: documents({ ...inputs, order: [...inputs.order].reverse() }),
    });
  },
};

/**
 * "NAMESPACE KIND/NAME" of the unchanged workloads beside a changed ConfigMap. Flannel reads its
 * own only when it starts.
 */
export function staleReaders(
  olds: Pick<AddonInputs, "objects">,
  { objects }: Pick<AddonInputs, "objects">,
): string[] {
  const keys = Object.keys(objects).filter((key) => key in olds.objects);
  const differs = (key: string) => olds.objects[key] !== objects[key];
  return keys.flatMap((key) => {
    const [, kind, namespace, name] = /^(DaemonSet|Deployment) (.+)\/(.+)$/.exec(key) ?? [];
    const isStale =
      kind &&
      !differs(key) &&
      keys.some((key) => key.startsWith(`ConfigMap ${namespace}/`) && differs(key));
    return isStale ? `${namespace} ${kind}/${name}` : [];
  });
}

/**
 * The same run repairs the control planes, one after another. Until it is done, one whose API is
 * ready may still have an expired kubeconfig, or be restarted during the request.
 */
async function applyAfterOutage(session: Session, inputs: AddonInputs): Promise<HostAccess> {
  const attempt = () =>
    applyObjects(session, inputs, repairSeconds).catch((error: unknown) => {
      if (error instanceof RemoteError) return undefined;
      throw error;
    });
  // The last attempt reports its error.
  return (await poll(session, repairSeconds, attempt, 2)) ?? applyObjects(session, inputs);
}

/** @returns the control plane that has applied them */
async function applyObjects(
  session: Session,
  inputs: AddonInputs,
  timeoutSeconds?: number,
): Promise<HostAccess> {
  const through = await readyControlPlane(session, inputs.members, timeoutSeconds);
  const keys = Object.keys(inputs.objects);
  const foreign = keys
    .flatMap((key) => /^\S+ (.+)\//.exec(key)?.[1] ?? [])
    .filter((name) => !keys.includes(`Namespace ${name}`));
  const vars = { foreign_namespaces: [...new Set(foreign)].join(" ") };
  await session.run(through, { ...apply, vars }, { stdin: documents(inputs) });
  return through;
}

function liveOf(
  declared: AddonInputs,
  { facts: { live = "", applied = "" } }: Answer,
  outlived: Awaited<ReturnType<typeof outlivedPods>>,
): Live<AddonInputs> | undefined {
  const objects = liveObjects(declared.objects, live, applied, outlived);
  return Object.keys(objects).length === 0 ? undefined : { inputs: { ...declared, objects } };
}

function documents({ objects, order }: Pick<AddonInputs, "objects" | "order">): string {
  return order.map((key) => expandNodePeers(objects[key] ?? "")).join("---\n");
}
