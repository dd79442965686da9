import type { HostAccess } from "#provider/access";
import type { Kind, Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { rows } from "#provider/text";
import { nodeConstants } from "#components/kubernetes/live/shell";
import { localSource, ownFolder, ownSource, sharingLine } from "../../live/own-disk";
import { provisionerName } from "#components/kubernetes/provisioner-name";
import type { VolumesPlaceInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", nodeConstants);
const OWN_DISK = script("read_own_disk");
const CLAIMS = script("read_claims");

const folder = `${ownFolder}/volumes`;
const move = "move them as docs/guides/volumes.md#moving-shared-volumes says";
const online = (hosts: readonly HostAccess[]) => hosts.filter(({ offline }) => offline !== true);

/** One sentence for each of these nodes that has data on its own disk. */
async function leftBehind(reader: Reader, nodes: readonly HostAccess[]): Promise<string[]> {
  const results = online(nodes).map(async (access) => {
    const { facts } = await reader.probe(access, { text: OWN_DISK, vars: { folder } });
    const claims = rows(facts["kept"]).map((path) => path.replace(/\/data$/, ""));
    if (claims.length === 0) return [];
    return (
      `${access.host} has the data of ${claims.join(", ")} in ${folder}, and their containers would get empty folders; ` +
      `share them where they are with \`${sharingLine(access.host)}\` and no \`storage\`, or undo this edit and first make them local, as docs/guides/growing.md#from-one-machine-to-two says, or ${move}`
    );
  });
  return (await Promise.all(results)).flat();
}

/** None if no API answers, as when the cluster does not exist yet. */
async function boundVolumes(reader: Reader, members: readonly HostAccess[]) {
  const results = await firstThenOthers(
    online(members),
    (access) => reader.probe(access, { text: CLAIMS }),
    ({ code }) => code === 0,
  );
  const facts = results.find(({ code }) => code === 0)?.facts;
  return rows(facts?.["volumes"])
    .map((row) => row.split(" "))
    .filter(([phase, madeBy]) => phase === "Bound" && madeBy === provisionerName)
    .map(([, , claim = "", path = ""]) => ({ claim, path }));
}

export const kind: Kind<VolumesPlaceInputs> = {
  type: "croft:volumes:VolumesPlace",
  onChange: { nodes: "silent", members: "silent", source: "update", directory: "update" },
  onlyChecks: true,
  id: () => "volumes",
  describe: ({ op, inputs: { source } }) => ({
    verb: op === "delete" ? "leave" : "keep",
    object: `the volumes on ${source}`,
  }),
  read: (_reader, declared) => Promise.resolve({ inputs: declared }),

  async refuse(reader, { nodes, members, source, directory }, live) {
    // Includes the nodes that leave in this run.
    const all = new Map([...(live?.nodes ?? []), ...nodes].map((node) => [node.host, node]));
    const others = [...all.values()].filter(({ host }) => ownSource(host) !== source);
    const [left, bound] = await Promise.all([
      leftBehind(reader, others),
      boundVolumes(reader, members),
    ]);
    if (left.length > 0) return left;
    // A volume keeps its path for good, whatever is mounted there.
    const swapped = live !== undefined && live.source !== source;
    const stranded = bound
      .filter(({ path }) => swapped || !path.startsWith(`${directory}/`))
      .map(({ claim, path }) => `${claim} (${path})`);
    if (stranded.length === 0) return [];
    return [
      `the volumes of ${stranded.join(", ")} are in use in their former place, and their containers would get empty ` +
        `folders; revert the change of \`nfs\` or \`storage\`, or ${move}`,
    ];
  },

  create: () => Promise.resolve(),

  async update(session, olds, { source }) {
    // `refuse` has found no data on the disk of the only node.
    const wasEmpty = olds.nodes.length === 1 && source === localSource;
    if (olds.source !== source && olds.source !== localSource && !wasEmpty)
      session.progress(
        `volumes that were created on ${olds.source} stay there; to use them, ${move}`,
        "warning",
      );
  },

  delete: () => Promise.resolve(),
};
