import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { SilentError } from "#provider/silence";
import { settled } from "../../live/settled";
import type { CephDirectoryInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_directory");
const READ = script("read_directory");

function variables(inputs: CephDirectoryInputs): Record<string, string> {
  return { mount: inputs.mountPoint, path: inputs.path, owner: String(inputs.owner) };
}

/**
 * "as made", or the group or mode that locks the owner out or lets others write.
 * @param found "OWNER GROUP MODE"
 */
function rightsOf(found: string, { owner }: CephDirectoryInputs): string {
  const [, group = "", mode = ""] = found.split(" ");
  const faults = [
    ...(Number(group) === owner ? [] : [`group ${group}`]),
    ...((parseInt(mode, 8) & 0o722) === 0o700 ? [] : [`mode ${mode.padStart(4, "0")}`]),
  ];
  return faults.length === 0 ? settled.directory.rights : faults.join(", ");
}

/** Runs on the first host that has the filesystem mounted. */
async function put(session: Session, inputs: CephDirectoryInputs): Promise<void> {
  let failure: unknown = new Error("no host mounts the filesystem");
  for (const access of inputs.members) {
    try {
      await session.run(access, { text: APPLY, vars: variables(inputs) }, { timeoutSeconds: 60 });
      return;
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

export const kind: Kind<CephDirectoryInputs> = {
  type: "croft:storage:CephDirectory",
  onChange: {
    members: "silent",
    mountPoint: "silent",
    path: "replace",
    owner: "update",
    rights: "update",
  },
  check({ path }) {
    const outside = path.startsWith("/") || path.split("/").some((p) => p === ".." || p === "");
    return outside ? [{ property: "path", reason: `${path} is not a path below the root` }] : [];
  },
  id: ({ path }) => path,
  describe: ({ op, inputs: { mountPoint, path } }) => ({
    verb: { create: "create", update: "update", delete: "keep" }[op],
    object: `the directory ${mountPoint}/${path}`,
  }),

  async read(reader, declared) {
    let failure = "no host mounts the filesystem";
    for (const access of declared.members) {
      const vars = variables(declared);
      const { code, stdout, stderr } = await reader.probe(access, { text: READ, vars });
      if (code === 0) {
        const found = stdout.trim();
        if (found === "") return undefined;
        const owner = parseInt(found, 10);
        return { inputs: { ...declared, owner, rights: rightsOf(found, declared) } };
      }
      failure = `${access.host}: ${stderr.trim()}`;
    }
    // Mounted nowhere: the mounts' own rows show that, and the filesystem's content has not
    // changed.
    if (/(is not mounted here|does not answer)$/.test(failure)) return { inputs: declared };
    throw new SilentError(`reading ${declared.path}: ${failure}`);
  },
  create: put,
  update: (session, _olds, news) => put(session, news),
  async delete() {
    // Data is kept; see the class.
  },
};
