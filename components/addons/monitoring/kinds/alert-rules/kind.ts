import { onHost } from "#provider/description";
import { readFiles } from "#provider/files/read";
import { removeFile, writeFile } from "#provider/files/write";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { AlertRulesInputs } from "./resource";

const CHECK = shellScripts(__dirname, "kind.sh")("check_rules");

const specOf = ({ content }: AlertRulesInputs) => ({ content, owner: "root:root", mode: "0644" });

const write = (session: Session, inputs: AlertRulesInputs) =>
  writeFile(session, inputs.access, inputs.path, specOf(inputs));

/**
 * promtool's errors, with each rule's place in the inventory instead of that in the rendered file.
 */
function refusalsOf(errors: string): string[] {
  const ofRules = [...errors.matchAll(/rule \d+, "(\w+)": (.*)/g)].map(
    ([, name, reason]) => `monitoring.rules.${name}: ${reason}`,
  );
  return (ofRules.length > 0 ? ofRules : [`monitoring.rules: ${errors.trim()}`]).map(
    (text) => `promtool refuses ${text}; correct the rule in the inventory`,
  );
}

export const kind: Kind<AlertRulesInputs> = {
  type: "croft:monitoring:AlertRules",
  onChange: { access: "silent", path: "replace", content: "update" },
  id: ({ access, path }) => `${access.host}:${path}`,
  describe: ({ op, inputs: { access } }) => ({
    subject: onHost(access),
    verb: op,
    object: "your alerting rules",
  }),
  async read(reader, declared) {
    const { access, path } = declared;
    const live = (await readFiles(reader, access, { [path]: specOf(declared) }))[path];
    return live && { inputs: { ...declared, content: live.content } };
  },
  async refuse(reader, { access, content }) {
    const { errors } = (await reader.probe(access, { text: CHECK, vars: { content } })).facts;
    return errors === undefined ? [] : refusalsOf(errors);
  },
  create: write,
  update: (session, _olds, news) => write(session, news),
  delete: (session, { access, path }) => removeFile(session, access, path),
};
