import { answering, ceph, type CephCommand, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { readCluster } from "../../live/read-cluster";
import { copiesCommands, dropPools, keptPools } from "../../live/kept-pools";
import { spreadOverHosts } from "../../live/pools";
import type { Kind, Session } from "#provider/kind";
import { changedSettings, data, metadata, ownPools, renamed } from "./own-pools";
import type { CephFilesystemInputs } from "./resource";

const sure = { yes_i_really_mean_it: true };

/** Commands for what is missing or differs: pools first, since a filesystem is made of them. */
export function filesystemCommands(
  { filesystem, pools, failureDomains, ranks, joinable }: CephFilesystemInputs,
  facts: ClusterFacts,
): CephCommand[] {
  const named = facts.filesystems.find(({ name }) => name === filesystem);
  // A renamed filesystem still has our pools, and Ceph creates no filesystem from pools in use, so
  // it is renamed back.
  const live =
    named ?? facts.filesystems.find(({ metadataPool }) => metadataPool === metadata(filesystem));
  // A second pool under the declared name would stay empty, and the filesystem's own one unmanaged.
  const own = live === undefined ? undefined : renamed(filesystem, live, facts.pools);
  const poolOf = (name: string) => (own ?? facts).pools.find((pool) => pool.name === name);
  const perPool = Object.entries(pools).flatMap(([pool, wantedPool]) => {
    const found = poolOf(pool);
    const create: CephCommand = {
      to: "mon",
      // Few placement groups at first; Ceph's own autoscaler adds more as data arrives.
      command: { prefix: "osd pool create", pool, pg_num: 16, size: wantedPool.copies },
    };
    const part = pool === metadata(filesystem) ? "metadata" : "data";
    return [
      ...(found === undefined
        ? [create]
        : changedSettings(filesystem, part, found).flatMap(({ revert }) => revert)),
      ...copiesCommands(pool, wantedPool, found),
    ];
  });
  const misplaced = Object.keys(failureDomains).filter(
    (pool) => poolOf(pool)?.failureDomain !== failureDomains[pool],
  );
  const allPoolCommands = [
    ...(own?.rename ?? []),
    ...perPool,
    ...spreadOverHosts(misplaced, facts.rules),
  ];
  const setting = (name: string, val: string, more = {}): CephCommand => {
    return {
      to: "mon",
      command: { prefix: "fs set", fs_name: filesystem, var: name, val, ...more },
    };
  };
  const createFilesystem: CephCommand = {
    to: "mon",
    command: newFilesystem(filesystem),
    // EINVAL, if the pools contain a filesystem's files already: `recoveryCommands` come next.
    ...(poolOf(metadata(filesystem)) === undefined ? {} : { accept: [22] }),
  };
  if (live === undefined) return [...allPoolCommands, createFilesystem];
  // From Ceph 19 on, only a filesystem that is down and refuses clients can be renamed. The wrong
  // name locks our clients out anyway.
  const rename: CephCommand[] = [
    { to: "mon", command: { prefix: "fs fail", fs_name: live.name, ...sure } },
    setting("refuse_client_session", "true", { fs_name: live.name }),
    {
      to: "mon",
      command: { prefix: "fs rename", fs_name: live.name, new_fs_name: filesystem, ...sure },
    },
    setting("refuse_client_session", "false"),
  ];
  return [
    ...allPoolCommands,
    ...(named === undefined ? rename : []),
    // Ceph 20 requires a confirmation while the filesystem has a health warning.
    ...(live.ranks === ranks ? [] : [setting("max_mds", String(ranks), sure)]),
    ...(named?.joinable === joinable ? [] : [setting("joinable", String(joinable))]),
  ];
}

/**
 * Recreates a filesystem from pools that contain one: its metadata is found there and left as it
 * is.
 * @see docs.ceph.com, "Advanced: Metadata repair tools", recovering from the loss of all monitors
 */
export function recoveryCommands(filesystem: string): CephCommand[] {
  const found = { force: true, recover: true };
  return [
    { to: "mon", command: { ...newFilesystem(filesystem), ...found } },
    { to: "mon", command: { prefix: "fs set", fs_name: filesystem, var: "joinable", val: "true" } },
  ];
}

function newFilesystem(filesystem: string) {
  return {
    prefix: "fs new",
    fs_name: filesystem,
    metadata: metadata(filesystem),
    data: data(filesystem),
  };
}

async function apply(session: Session, inputs: CephFilesystemInputs): Promise<void> {
  const { members, filesystem } = inputs;
  const { facts } = await answering(session, members);
  const commands = filesystemCommands(inputs, facts);
  if (commands.length > 0) await ceph(session, members, commands);
  const existing = (await answering(session, members)).facts.filesystems;
  if (existing.some(({ name }) => name === filesystem)) return;
  session.progress("recreating it from its pools, which hold its files");
  await ceph(session, members, recoveryCommands(filesystem));
}

export const kind: Kind<CephFilesystemInputs> = {
  type: "croft:storage:CephFilesystem",
  onChange: {
    members: "silent",
    filesystem: "replace",
    pools: "update",
    failureDomains: "update",
    quotas: "update",
    settings: "update",
    ranks: "update",
    joinable: "update",
    erase: "update",
  },
  check({ filesystem, pools }) {
    const wanted = [metadata(filesystem), data(filesystem)].sort().join(", ");
    const given = Object.keys(pools).sort().join(", ");
    return given === wanted ? [] : [{ property: "pools", reason: `must be ${wanted}` }];
  },
  id: ({ filesystem }) => filesystem,
  describe: ({ op, inputs: { filesystem } }) => ({
    verb: op,
    object: `CephFS ${filesystem}`,
    effect: op === "delete" ? "destroys" : undefined,
  }),

  async read(reader, declared) {
    const seen = await readCluster(reader, declared.members);
    const live = seen?.facts.filesystems.find(({ name }) => name === declared.filesystem);
    if (seen === undefined || live === undefined) return undefined;
    const own = ownPools(live, seen.facts);
    const kept = keptPools(own, (pool) =>
      changedSettings(
        declared.filesystem,
        pool.name === live.metadataPool ? "metadata" : "data",
        pool,
      ),
    );
    const { ranks, joinable } = live;
    return {
      inputs: {
        ...declared,
        ...kept,
        ranks,
        joinable,
      },
    };
  },

  async create(session, inputs) {
    const { members, filesystem } = inputs;
    await apply(session, inputs);
    await until(
      session,
      members,
      120,
      (now) => {
        const live = now.filesystems.find(({ name }) => name === filesystem);
        return live?.active === true ? undefined : `waiting for a metadata server of ${filesystem}`;
      },
      () => [{ on: members, daemons: `mds.${filesystem}.*` }],
    );
  },

  update: (session, _olds, news) => apply(session, news),

  async delete(session, { members, filesystem, erase }) {
    const seen = await readCluster(session, members);
    if (seen === undefined) return;
    if (!erase)
      throw new Error(
        `deleting CephFS ${filesystem} loses its data; to allow that, add the site's name to storage.erase ` +
          "in the inventory, run `npx croft up`, then delete again",
      );
    const accept = [2];
    await ceph(session, members, [
      { to: "mon", command: { prefix: "fs fail", fs_name: filesystem, ...sure }, accept },
      { to: "mon", command: { prefix: "fs rm", fs_name: filesystem, ...sure }, accept },
      ...dropPools([metadata(filesystem), data(filesystem)]),
    ]);
  },
};
