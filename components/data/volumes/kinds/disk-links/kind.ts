import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { findLocalFolders, folderConstants } from "../../live/folders";
import { localFolder, parseLocation } from "../../live/local-disk";
import type { DiskLinksInputs } from "./resource";

const LINK = shellScripts(__dirname, "kind.sh", folderConstants)("link_volume");

const accessTo = ({ workers }: DiskLinksInputs, host: string) =>
  workers.find((access) => access.host === host)!;

async function apply(session: Session, inputs: DiskLinksInputs): Promise<void> {
  for (const [claim, location] of Object.entries(inputs.locations)) {
    const { host, disk } = parseLocation(location);
    const vars = { disk: disk!, link: localFolder(claim), target: localFolder(claim, disk) };
    const access = accessTo(inputs, host);
    if (access.offline !== true) await session.run(access, { text: LINK, vars });
  }
}

export const kind: Kind<DiskLinksInputs> = {
  type: "croft:volumes:DiskLinks",
  onChange: { locations: "update", workers: "silent" },
  id: () => "disk-links",
  describe: ({ op }) => ({
    verb: op === "delete" ? "leave" : "create",
    object: "the links to volumes on other disks",
    isComplete: true,
  }),

  async read(reader, declared) {
    const folders = await findLocalFolders(reader, declared.workers);
    const linked = Object.entries(declared.locations).filter(([claim, location]) => {
      const { host, disk } = parseLocation(location);
      return (
        accessTo(declared, host).offline === true || folders.get(host)?.get(claim)?.disk === disk
      );
    });
    return { inputs: { ...declared, locations: Object.fromEntries(linked) } };
  },

  create: apply,
  update: (session, _olds, news) => apply(session, news),
  delete: () => Promise.resolve(),
};
