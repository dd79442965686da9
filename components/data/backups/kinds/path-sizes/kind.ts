import { shown } from "#inventory/one-line";
import type { Kind, Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { DefaultPath, PathSizesInputs } from "./resource";

/** The memory card of a small board has room for a few such folders. */
const limitGibibytes = 5;

const MEASURE = shellScripts(__dirname, "kind.sh", {
  LIMIT_KIBIBYTES: limitGibibytes * 2 ** 20,
  MEASURE_SECONDS: 60,
})("measure_path");

const addedPaths = ({ paths }: PathSizesInputs, live?: PathSizesInputs) =>
  paths.filter((path) => !live?.paths.includes(path));

export const kind: Kind<PathSizesInputs> = {
  type: "croft:backups:PathSizes",
  onChange: { paths: "update", places: "silent" },
  onlyChecks: true,
  id: () => "paths",

  describe: ({ op, inputs, live }) => [
    { verb: "track", object: "the paths that are backed up by default", isMinor: true },
    ...(op === "delete" ? [] : addedPaths(inputs, live)).map((path) => ({
      subject: { release: inputs.places[path]!.release },
      verb: "back up",
      object: `the folder ${path} every night`,
    })),
  ],

  read: (_reader, declared) => Promise.resolve({ inputs: declared }),

  async refuse(reader, declared, live) {
    const refusals = addedPaths(declared, live).map(async (path) => {
      const place = declared.places[path]!;
      const reason = await obstacleOf(reader, place);
      return reason === undefined
        ? []
        : `the path ${path} of ${place.release} ${reason}, so its backups might fill their disk. Choose its mode: add ` +
            `\`${shown(path)}: none\` to \`backups.releases.${place.release}.volumes\` if it needs no backup, \`live\` for a ` +
            "library, or `paused` if it has a database";
    });
    return (await Promise.all(refusals)).flat();
  },

  create: () => Promise.resolve(),
  update: () => Promise.resolve(),
  delete: () => Promise.resolve(),
};

async function obstacleOf(
  reader: Reader,
  { access, folder, excluded }: DefaultPath,
): Promise<string | undefined> {
  if (access.offline === true) return `cannot be measured while ${access.host} is off`;
  const vars = { folder, excluded: excluded.join("\n") };
  const { facts } = await reader.probe(access, { text: MEASURE, vars });
  return facts["large"] && `has more than ${limitGibibytes} GiB, or too many files to measure`;
}
