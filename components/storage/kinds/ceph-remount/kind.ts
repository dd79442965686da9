import type { HostAccess } from "../../../../provider/access";
import type { Kind, Reader, Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { backupConstants, longestBackupSeconds } from "../../../backups/live/places";
import { changeNode } from "../../../kubernetes/live/node/drain";
import { readyControlPlane } from "../../../kubernetes/live/membership/members";
import { nodeConstants } from "../../../kubernetes/live/shell";
import { mountUnit, noObjectCache } from "../../live/client-files";
import type { CephRemountInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  ...backupConstants,
  NO_OBJECT_CACHE: noObjectCache.argument,
});
const READ = script("read_remount");
const AWAIT_BACKUPS = script("await_backups");
const REMOUNT = script("remount");
const UNREADY = script("read_unready");
const AWAIT_PODS = script("await_pods");

export const kind: Kind<CephRemountInputs> = {
  type: "croft:storage:CephRemount",
  onChange: {
    filesystem: "silent",
    mountPoint: "silent",
    hosts: "silent",
    nodes: "silent",
    controlPlanes: "silent",
    withObjectCache: "update",
  },
  onlyChecks: true,
  id: ({ filesystem }) => filesystem,
  sentence: (verb, { mountPoint }) =>
    verb === "delete"
      ? `leave the mounts of ${mountPoint} as they are`
      : `remount ${mountPoint} where ceph-fuse has its object cache`,

  async read(reader, declared) {
    const cached = await cachedHosts(reader, declared);
    return { inputs: { ...declared, withObjectCache: cached.map(({ host }) => host) } };
  },

  async warn(reader, declared) {
    const names = (await cachedHosts(reader, declared)).map(({ host }) => host);
    if (names.length === 0) return [];
    return [
      `${names.join(", ")}: ceph-fuse has its object cache, which can give backups stale data. \`pulumi up\` drains one host at a ` +
        `time and mounts ${declared.mountPoint} again. Make new backups of your releases afterwards`,
    ];
  },

  create: remountAll,
  update: (session, _olds, news) => remountAll(session, news),
  delete: () => Promise.resolve(),
};

/** A host that is declared offline is remounted once it is back. */
async function cachedHosts(reader: Reader, inputs: CephRemountInputs): Promise<HostAccess[]> {
  const online = inputs.hosts.filter(({ offline }) => offline !== true);
  const vars = { unit: mountUnit(inputs.filesystem) };
  const answers = await Promise.all(online.map((host) => reader.probe(host, { text: READ, vars })));
  return online.filter((_, at) => "cached" in answers[at]!.facts);
}

async function remountAll(session: Session, inputs: CephRemountInputs): Promise<void> {
  const vars = { unit: mountUnit(inputs.filesystem), mount: inputs.mountPoint };
  for (const access of await cachedHosts(session, inputs)) {
    const options = { timeoutSeconds: longestBackupSeconds };
    const remount = () => session.run(access, { text: REMOUNT, vars }, options);
    // Also before the drain, so that no pod waits for a long backup.
    await session.run(access, { text: AWAIT_BACKUPS }, options);
    if (inputs.nodes.includes(access.host))
      await whileDrained(session, inputs.controlPlanes, access.host, remount);
    else await remount();
  }
}

/** If the work fails, the node stays cordoned: it has no mount for its pods. */
async function whileDrained(
  session: Session,
  controlPlanes: readonly HostAccess[],
  node: string,
  work: () => Promise<unknown>,
): Promise<void> {
  const through = await readyControlPlane(session, controlPlanes);
  const { unready = "0" } = (await session.probe(through, { text: UNREADY })).facts;
  try {
    await changeNode(session, controlPlanes, "drain", node);
  } catch (error) {
    await changeNode(session, controlPlanes, "admit", node);
    throw new Error(
      `${node} cannot be drained; move that pod, or reboot ${node}, which gives it the new mount too, and run ` +
        `\`pulumi up\` again: ${(error as Error).message}`,
      { cause: error },
    );
  }
  await work();
  await changeNode(session, controlPlanes, "admit", node);
  await session.run(through, { text: AWAIT_PODS, vars: { unready } });
}
