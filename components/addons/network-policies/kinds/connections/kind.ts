import type { Kind, Reader } from "#provider/kind";
import { quote, shellFile } from "#provider/shell-file";
import { RemoteError } from "#provider/ssh/errors";
import { rows } from "#provider/text";
import { type CutOff, cutOffs, type PodConnections } from "./cut-offs";
import type { ConnectionsInputs } from "./resource";

/** A new node has no containers, and may have no Python. */
const LIST = `[ ! -S /run/containerd/containerd.sock ] ||
  PATH=$PATH:/usr/local/bin python3 -ISc ${quote(shellFile(__dirname, "connections.py"))}`;

export const kind: Kind<ConnectionsInputs> = {
  type: "croft:network-policies:Connections",
  onChange: {
    isolated: "update",
    policies: "silent",
    namespaces: "silent",
    workers: "silent",
    clusterNetworks: "silent",
  },
  onlyChecks: true,
  id: () => "connections",
  internal: ["isolated"],
  describe: () => ({
    verb: "check",
    object: "the clients of newly isolated releases",
    isMinor: true,
  }),

  read: (_reader, declared) => Promise.resolve({ inputs: declared }),

  refuse: async (...change) =>
    (await find(...change)).flatMap(({ text, canBeAdmitted }) => (canBeAdmitted ? text : [])),

  warn: async (...change) =>
    (await find(...change)).flatMap(({ text, canBeAdmitted }) => (canBeAdmitted ? [] : text)),

  create: () => Promise.resolve(),
  update: () => Promise.resolve(),
  delete: () => Promise.resolve(),
};

async function find(
  reader: Reader,
  declared: ConnectionsInputs,
  live?: ConnectionsInputs,
): Promise<CutOff[]> {
  const policies = declared.policies.filter(({ release }) => !live?.isolated.includes(release));
  if (policies.length === 0) return [];
  const answers = declared.workers
    .filter(({ offline }) => offline !== true)
    .map(async (access) => {
      const { code, stdout, stderr } = await reader.probe(access, { text: LIST });
      if (code !== 0) throw new RemoteError(access.host, code, stderr);
      return rows(stdout).map((row) => JSON.parse(row) as PodConnections);
    });
  return cutOffs({ ...declared, policies }, (await Promise.all(answers)).flat());
}
