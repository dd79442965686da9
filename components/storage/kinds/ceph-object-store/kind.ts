import { answering, ceph, until } from "../../live/commands";
import { dropPools, keptPools } from "../../live/kept-pools";
import { readCluster } from "../../live/read-cluster";
import { changedSettings, poolCommands } from "../../live/marked-pools";
import type { Kind, Session } from "#provider/kind";
import type { CephObjectStoreInputs } from "./resource";

/** Commands for what is missing or differs. A gateway may use only pools that are marked for it. */
export const storeCommands = poolCommands.bind(undefined, "rgw");

async function apply(session: Session, inputs: CephObjectStoreInputs): Promise<void> {
  const { facts } = await answering(session, inputs.members);
  const commands = storeCommands(inputs, facts);
  if (commands.length > 0) await ceph(session, inputs.members, commands, { timeoutSeconds: 600 });
}

export const kind: Kind<CephObjectStoreInputs> = {
  type: "croft:storage:CephObjectStore",
  onChange: {
    members: "silent",
    store: "replace",
    pools: "update",
    failureDomains: "update",
    quotas: "update",
    settings: "update",
    erase: "update",
  },
  id: ({ store }) => store,
  describe: ({ op, inputs: { store } }) => ({
    verb: op,
    object: `Ceph's pools for ${store}`,
    effect: op === "delete" ? "destroys" : undefined,
  }),

  async read(reader, declared) {
    const seen = await readCluster(reader, declared.members);
    const own = seen?.facts.pools.filter(({ name }) => name in declared.pools) ?? [];
    return own.length === 0
      ? undefined
      : { inputs: { ...declared, ...keptPools(own, (pool) => changedSettings("rgw", pool)) } };
  },

  create: apply,
  update: (session, _olds, news) => apply(session, news),

  async delete(session, { members, store, pools, erase }) {
    if ((await readCluster(session, members)) === undefined) return;
    if (!erase)
      throw new Error(
        `deleting the pools of ${store} loses all buckets; to allow that, add the site's name to storage.erase in the ` +
          "inventory, run `npx croft up`, then delete again",
      );
    // A gateway that still runs would recreate them.
    await until(session, members, 300, ({ gateways }) =>
      gateways.some((name) => name.startsWith(`${store}.`))
        ? `waiting for the gateways of ${store} to stop`
        : undefined,
    );
    await ceph(session, members, dropPools(Object.keys(pools)), { timeoutSeconds: 600 });
  },
};
