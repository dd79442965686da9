import type { Kind, Session } from "#provider/kind";
import { sha256 } from "#provider/text";
import { withFencesOf, withoutFences } from "../../fencing/caps";
import { grantCommand } from "../../live/client-files";
import { answering, ceph } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { readCluster } from "../../live/read-cluster";
import type { CephClientInputs } from "./resource";

/**
 * The nodes' client has the name of its filesystem. Its fences are no drift, and outlast an update.
 */
const canHaveFences = ({ filesystems }: ClusterFacts, client: string) =>
  filesystems.some(({ name }) => name === client);

async function put(session: Session, { members, client, key, caps }: CephClientInputs) {
  const { facts } = await answering(session, members);
  const live = canHaveFences(facts, client) ? facts.clients[`client.${client}`]?.caps : undefined;
  await ceph(session, members, [
    grantCommand(`client.${client}`, key, withFencesOf(live ?? {}, caps)),
  ]);
}

export const kind: Kind<CephClientInputs> = {
  type: "croft:storage:CephClient",
  onChange: { members: "silent", client: "replace", key: "update", caps: "update" },
  check({ caps }) {
    const bad = Object.entries(caps).filter(([, may]) => /["\n]/.test(may));
    return bad.map(([d]) => ({
      property: `caps.${d}`,
      reason: "contains a quote or a line break",
    }));
  },
  id: ({ client }) => client,
  describe: ({ op, inputs: { client } }) => ({
    verb: op,
    object: `Ceph client ${client}`,
  }),

  async read(reader, declared) {
    const seen = await readCluster(reader, declared.members);
    const live = seen?.facts.clients[`client.${declared.client}`];
    if (seen === undefined || live === undefined) return undefined;
    const hash = sha256(declared.key);
    const key = live.key === hash ? declared.key : "[differs]";
    const caps = canHaveFences(seen.facts, declared.client) ? withoutFences(live.caps) : live.caps;
    return { inputs: { ...declared, key, caps } };
  },
  create: put,
  update: (session, _olds, news) => put(session, news),
  async delete(session, { members, client }) {
    if ((await readCluster(session, members)) === undefined) return;
    const command = { prefix: "auth rm", entity: `client.${client}` };
    await ceph(session, members, [{ to: "mon", command, accept: [2] }]);
  },
};
