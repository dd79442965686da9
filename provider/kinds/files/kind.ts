import { onHost } from "../../description";
import { readFiles } from "../../files/read";
import { fileFaults, removeFile, writeFile } from "../../files/write";
import { keysOfPath, propertyPath, sameValue } from "../../grpc/detailed-diff";
import type { Kind, Session } from "../../kind";
import type { FilesInputs } from "./resource";

const scriptsFolder = "/usr/local/lib/croft/";

export const kind: Kind<FilesInputs> = {
  type: "croft:host:Files",
  onChange: { access: "silent", set: "replace", files: "update" },
  entries: "files",

  check: ({ files }) =>
    Object.entries(files).flatMap(([path, file]) =>
      fileFaults(path, file).map(({ property, reason }) => ({
        property: propertyPath(propertyPath("files", path), property),
        reason,
      })),
    ),

  id: ({ access, set }) => `${access.host}:${set}`,

  describe({ op, inputs: { access, files }, paths }) {
    const subject = onHost(access);
    if (op !== "update" || paths.length === 0) {
      const verb = { create: "write", update: "rewrite", delete: "remove" }[op];
      return { subject, verb, object: Object.keys(files).join(", ") };
    }
    return paths.map((path) => {
      const [input, file = input!] = keysOfPath(path);
      if (file.startsWith(scriptsFolder))
        return {
          subject,
          verb: "update",
          object: `Croft's files in ${scriptsFolder}`,
          isComplete: true,
        };
      return { subject, verb: file in files ? "write" : "remove", object: file, isComplete: true };
    });
  },

  driftLabel: (_inputs, keys) => keys.slice(1).join(" "),

  async read(reader, declared) {
    const files = await readFiles(reader, declared.access, declared.files);
    if (Object.keys(files).length === 0) return undefined;
    return { inputs: { ...declared, files } };
  },

  create: (session, inputs) => write(session, inputs, {}),

  async update(session, olds, news) {
    for (const path of Object.keys(olds.files).filter((path) => !(path in news.files)))
      await removeFile(session, news.access, path);
    await write(session, news, olds.files);
  },

  async delete(session, { access, files }) {
    for (const path of Object.keys(files)) await removeFile(session, access, path);
  },
};

/**
 * One after another: the order of the files may matter, and writing in parallel would not be
 * faster.
 */
async function write(
  session: Session,
  { access, files }: FilesInputs,
  live: FilesInputs["files"],
): Promise<void> {
  for (const [path, file] of Object.entries(files))
    if (!sameValue(live[path], file)) await writeFile(session, access, path, file);
}
