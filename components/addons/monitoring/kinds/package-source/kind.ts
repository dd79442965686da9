import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { PackageSourceInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const READ = script("read_source");
const APPLY = script("apply_source");
const REMOVE = script("remove_source");

export function renderSource({ name, url, fingerprint }: PackageSourceInputs): string {
  return [
    "Types: deb",
    `URIs: ${url}`,
    "Suites: stable",
    "Components: main",
    `Signed-By: /etc/apt/keyrings/croft-${name}.asc ${fingerprint}`,
    "",
  ].join("\n");
}

const apply = (session: Session, inputs: PackageSourceInputs) =>
  session.run(inputs.access, {
    text: APPLY,
    vars: { name: inputs.name, keys: inputs.keys, source: renderSource(inputs) },
  });

export const kind: Kind<PackageSourceInputs> = {
  type: "croft:monitoring:PackageSource",
  onChange: {
    access: "silent",
    name: "replace",
    url: "update",
    keys: "silent",
    fingerprint: "update",
  },
  id: ({ access, name }) => `${access.host}:${name}`,
  describe: ({ op, inputs: { access, name } }) => ({
    subject: onHost(access),
    verb: op,
    object: `the package source ${name}`,
  }),
  async read(reader, declared) {
    const { access, name } = declared;
    const { facts } = await reader.probe(access, { text: READ, vars: { name } });
    const text = facts["source"];
    if (text === undefined) return undefined;
    if (text === renderSource(declared)) return { inputs: declared };
    const valueOf = (field: string) => new RegExp(`^${field}:.*?(\\S+)$`, "m").exec(text)?.[1];
    const live = {
      ...declared,
      url: valueOf("URIs") ?? "",
      fingerprint: valueOf("Signed-By") ?? "",
    };
    // If anything other than these two fields was changed, the entire text is shown.
    return { inputs: renderSource(live) === text ? live : { ...live, url: text.trim() } };
  },
  async create(session, inputs) {
    await apply(session, inputs);
  },
  async update(session, _olds, news) {
    await apply(session, news);
  },
  async delete(session, { access, name }) {
    await session.run(access, { text: REMOVE, vars: { name } });
  },
};
