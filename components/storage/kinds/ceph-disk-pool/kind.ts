import type { Kind, Reader, Session } from "#provider/kind";
import { answering, ceph } from "../../live/commands";
import { onImages } from "../../live/disk-images";
import { diskPool } from "../../live/disk-names";
import { dropPools, keptPools } from "../../live/kept-pools";
import { readCluster, type Members } from "../../live/read-cluster";
import { changedSettings, poolCommands } from "../../live/marked-pools";
import type { CephDiskPoolInputs } from "./resource";

async function find(reader: Reader, members: Members) {
  return (await readCluster(reader, members))?.facts.pools.find(({ name }) => name === diskPool);
}

async function apply(session: Session, inputs: CephDiskPoolInputs): Promise<void> {
  const { facts } = await answering(session, inputs.members);
  await ceph(session, inputs.members, poolCommands("rbd", inputs, facts));
}

export const kind: Kind<CephDiskPoolInputs> = {
  type: "croft:storage:CephDiskPool",
  onChange: {
    members: "silent",
    pools: "update",
    failureDomains: "update",
    quotas: "update",
    settings: "update",
  },
  id: () => diskPool,
  describe: ({ op }) => ({
    verb: op,
    object: "Ceph's pool for virtual disks",
  }),

  async read(reader, declared) {
    const pool = await find(reader, declared.members);
    if (pool === undefined) return undefined;
    return { inputs: { ...declared, ...keptPools([pool], () => changedSettings("rbd", pool)) } };
  },
  create: apply,
  update: (session, _olds, news) => apply(session, news),
  async delete(session, { members }) {
    if ((await find(session, members)) === undefined) return;
    const kept = await onImages(session, "names", { members });
    if (kept.length === 0) await ceph(session, members, dropPools([diskPool]));
    else session.progress(`the pool stays, with the data of ${kept.join(", ")}`, "warning");
  },
};
