import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows, wordAndRest } from "#provider/text";
import { isLeftOut } from "#components/releases/named-releases";
import { builtRegistry } from "#components/releases/schema/build";
import { buildConstants, nameInRegistry } from "../../live/places";
import type { KeptImagesInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", buildConstants);
const READ = script("read_deployed");
const KEEP = script("keep_images");
const REMOVE = script("remove_builds");

const TIMEOUT_SECONDS = 1800;

export const kind: Kind<KeptImagesInputs> = {
  type: "croft:builds:KeptImages",
  onChange: { access: "silent", deployed: "update" },
  id: ({ access }) => `${access.host}:builds`,
  describe: ({ op, inputs: { access } }) => ({
    subject: onHost(access),
    verb: "remove",
    object: `${op === "delete" ? "all" : "old"} built images`,
  }),

  async read(reader, { access }) {
    const { code, stdout, stderr } = await reader.probe(access, { text: READ });
    if (code !== 0) throw new Error(`listing the builds on ${access.host}: ${stderr.trim()}`);
    const found = rows(stdout).map(wordAndRest);
    if (found.length === 0) return undefined;
    const deployed = found.map(([name, tag]) => [`${builtRegistry}/${name}`, tag]);
    return { inputs: { access, deployed: Object.fromEntries(deployed) } };
  },

  create: (session, inputs) => keep(session, inputs, {}),
  update: (session, olds, news) => keep(session, news, olds.deployed),

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE }, { timeoutSeconds: TIMEOUT_SECONDS });
  },
};

/**
 * @param former what stays recorded of releases that this run leaves alone, whose new tags may not
 * have been built
 */
async function keep(
  session: Session,
  { access, deployed }: KeptImagesInputs,
  former: KeptImagesInputs["deployed"],
): Promise<void> {
  const lines = Object.entries(deployed).map(([repository, tag]) => {
    const name = nameInRegistry(repository);
    const [release = ""] = name.split("/");
    return `${name} ${(isLeftOut(release) && former[repository]) || tag}`;
  });
  const vars = { deployed: lines.join("\n") };
  await session.run(access, { text: KEEP, vars }, { timeoutSeconds: TIMEOUT_SECONDS });
}
