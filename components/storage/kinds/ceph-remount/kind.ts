import type { HostAccess } from "#provider/access";
import type { Kind, Reader, Session } from "#provider/kind";
import { shellFile, shellScripts } from "#provider/shell-file";
import { backupConstants, longestBackupSeconds } from "#components/data/backups/live/places";
import { changeNode } from "#components/kubernetes/live/node/drain";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { nodeConstants } from "#components/kubernetes/live/shell";
import { mountUnit } from "../../live/client-files";
import { disablingArgument, invalidateCallback, objectCache } from "../../live/fuse-options";
import type { CephRemountInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  ...backupConstants,
  NO_OBJECT_CACHE: disablingArgument(objectCache),
  NO_INVALIDATE_CALLBACK: disablingArgument(invalidateCallback),
  INVALIDATE_CALLBACK: invalidateCallback,
  READ_OPTION: shellFile(__dirname, "read-option.py"),
});
const READ = script("read_remount");
const AWAIT_OPTION = script("await_option");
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
    withPageCache: "update",
  },
  onlyChecks: true,
  id: ({ filesystem }) => filesystem,
  describe({ op, inputs: { mountPoint } }) {
    if (op === "delete")
      return { verb: "leave", object: `the mounts of ${mountPoint} as they are` };
    return { verb: "remount", object: `${mountPoint} where ceph-fuse can serve stale data` };
  },

  async read(reader, declared) {
    const mounts = await outdatedMounts(reader, declared);
    const withObjectCache = namesOf(mounts.filter((mount) => mount.hasObjectCache));
    const withPageCache = namesOf(mounts.filter((mount) => mount.keepsPages));
    return { inputs: { ...declared, withObjectCache, withPageCache } };
  },

  async warn(reader, declared) {
    const names = namesOf(await outdatedMounts(reader, declared));
    if (names.length === 0) return [];
    return [
      `${names.join(", ")}: ceph-fuse was started with a cache that can give databases and backups stale data. \`npx croft up\` drains ` +
        `one host at a time and mounts ${declared.mountPoint} again. Afterwards, check your databases and make new backups, as ` +
        '"From 0.2.0 or older" in CHANGELOG.md describes',
    ];
  },

  create: remountAll,
  update: (session, _olds, news) => remountAll(session, news),
  delete: () => Promise.resolve(),
};

interface RunningMount {
  readonly access: HostAccess;
  readonly hasObjectCache: boolean;
  readonly keepsPages: boolean;
}

const namesOf = (mounts: readonly RunningMount[]) => mounts.map(({ access }) => access.host);

/** A host that is declared offline is remounted once it is back. */
async function outdatedMounts(reader: Reader, inputs: CephRemountInputs): Promise<RunningMount[]> {
  const online = inputs.hosts.filter(({ offline }) => offline !== true);
  const vars = { unit: mountUnit(inputs.filesystem) };
  const mounts = await Promise.all(
    online.map(async (access) => {
      const { facts } = await reader.probe(access, { text: READ, vars });
      return { access, hasObjectCache: "object_cache" in facts, keepsPages: "page_cache" in facts };
    }),
  );
  return mounts.filter((mount) => mount.hasObjectCache || mount.keepsPages);
}

/**
 * A drain moves databases to hosts that still have their old mount. Those must drop their stale
 * pages first, which they do once CephCluster's option has reached them. Cordoning them instead
 * would leave the first host's pods with no place to go.
 */
async function awaitOption(session: Session, access: HostAccess, unit: string) {
  try {
    await session.run(access, { text: AWAIT_OPTION, vars: { unit } });
  } catch (error) {
    throw new Error(
      `no host was drained, because a database could read stale data on ${access.host}; run ` +
        `\`systemctl restart ${unit}\` there, which also restarts its containers that use the CephFS, and run ` +
        `\`npx croft up\` again: ${(error as Error).message}`,
      { cause: error },
    );
  }
}

async function remountAll(session: Session, inputs: CephRemountInputs): Promise<void> {
  const vars = { unit: mountUnit(inputs.filesystem), mount: inputs.mountPoint };
  const mounts = await outdatedMounts(session, inputs);
  // The first is remounted before any pod moves to it.
  for (const { access, keepsPages } of mounts.slice(1))
    if (keepsPages) await awaitOption(session, access, vars.unit);
  for (const { access } of mounts) {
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
        `\`npx croft up\` again: ${(error as Error).message}`,
      { cause: error },
    );
  }
  await work();
  await changeNode(session, controlPlanes, "admit", node);
  await session.run(through, { text: AWAIT_PODS, vars: { unready } });
}
