import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { NasExportInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {});
const TRY = script("try_export");
const READ = script("read_export");

const squashed = ({ access, nas, remote }: NasExportInputs) =>
  `${nas} maps root of ${access.host} to nobody or another user, so applications cannot own their files in ${remote}; ` +
  'in the NFS settings of that export, set Squash to "No mapping" (Synology) or "Squash no users" (QNAP), ' +
  '"Maproot User" to root (TrueNAS), or no_root_squash without all_squash (/etc/exports)';

async function prove(session: Session, inputs: NasExportInputs): Promise<void> {
  const { access, nas, remote } = inputs;
  const { host } = access;
  const { unmounted, unwritten } = (await session.run(access, { text: TRY, vars: { remote } }))
    .facts;
  if (unmounted !== undefined)
    throw new Error(
      `${host} cannot mount ${remote} (${unmounted}); check that ${nas} is on, has NFS enabled, and exports ` +
        `nfs.directory to the address that ${host} has at home`,
    );
  if (unwritten === undefined) return;
  if (/Permission denied|not permitted/.test(unwritten)) throw new Error(squashed(inputs));
  throw new Error(
    `${host} cannot write to ${remote} (${unwritten.split(": ").at(-1)}); check that ${nas} exports it for reading and ` +
      "writing, and has space left",
  );
}

export const kind: Kind<NasExportInputs> = {
  type: "croft:nfs:NasExport",
  onChange: { access: "silent", nas: "silent", remote: "update", mountPoint: "silent" },
  onlyChecks: true,
  id: ({ access }) => access.host,
  describe({ op, inputs: { access, remote } }) {
    const subject = onHost(access);
    if (op === "delete") return { subject, verb: "leave", object: `${remote} as it is` };
    return { subject, verb: "try", object: `${remote} from ${access.host}` };
  },

  async read(reader, declared) {
    const { access, nas, mountPoint } = declared;
    const { facts } = await reader.probe(access, { text: READ, vars: { mount_point: mountPoint } });
    const silent = `${access.host}: applications cannot use ${mountPoint}; check that ${nas} is on, and still exports it`;
    const warnings = [
      ...("silent" in facts ? [silent] : []),
      ...("shut_out" in facts ? [squashed(declared)] : []),
    ];
    return { inputs: declared, warnings };
  },
  create: prove,
  update: (session, _olds, news) => prove(session, news),
  delete: () => Promise.resolve(),
};
