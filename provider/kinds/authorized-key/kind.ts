import { onHost } from "../../description";
import { guardOfLogin } from "../../guard/guard";
import type { Kind, Session } from "../../kind";
import { shellScripts } from "../../shell-file";
import { rows } from "../../text";
import type { AuthorizedKeyInputs } from "./resource";

const file = "/root/.ssh/authorized_keys";

const script = shellScripts(__dirname, "kind.sh", { KEYS_FILE: file });
const WRITE = script("write_key");
const READ = script("read_key");
const CLOSED = script("read_closed");

function lineOf({ options, key, purpose }: AuthorizedKeyInputs): string {
  return `${options === "" ? "" : `${options} `}${key} ${purpose}`;
}

function put(session: Session, inputs: AuthorizedKeyInputs, line: string): Promise<unknown> {
  const vars = { purpose: inputs.purpose, line };
  return session.run(inputs.access, { text: WRITE, vars }, { guard: guardOfLogin(file) });
}

export const kind: Kind<AuthorizedKeyInputs> = {
  type: "croft:host:AuthorizedKey",
  onChange: { access: "silent", purpose: "replace", key: "update", options: "update" },
  id: ({ access, purpose }) => `${access.host}:${purpose}`,
  describe: ({ op, inputs: { access, purpose } }) => ({
    subject: onHost(access),
    verb: op,
    object: `root's authorized key ${purpose}`,
  }),
  async refuse(reader, { access, purpose, options }) {
    const from = /from="([^"]+)"/.exec(options)?.[1] ?? "";
    const vars = { address: from.replace(/\/.*/, "") };
    const { stdout } = await reader.probe(access, { text: CLOSED, vars });
    const forced = options.includes("command=");
    const closed = rows(stdout).filter((row) => !(forced && row.endsWith("forced-commands-only")));
    return closed.map(
      (setting) =>
        `${access.host} has "${setting}" for its SSH server, but ${purpose} logs in as root: allow that in ` +
        `/etc/ssh/sshd_config, at least below "Match Address ${from}"`,
    );
  },
  async read(reader, declared) {
    const vars = { purpose: declared.purpose };
    const { stdout, facts } = await reader.probe(declared.access, { text: READ, vars });
    const lines = rows(stdout);
    if (lines.length === 0) return undefined;
    const exposed = rows(facts["exposed"]).join(", ");
    if (exposed !== "")
      return { inputs: { ...declared, key: `[ignored by sshd: others may write to ${exposed}]` } };
    // Several lines with this purpose, or one that does not parse, appear in full as the key.
    if (lines.length === 1 && lines[0] === lineOf(declared)) return { inputs: declared };
    const parts = /^(?:(.*) )?((?:ssh|ecdsa|sk)-\S+ \S+) \S+$/.exec(lines.join("\n"));
    return {
      inputs: { ...declared, options: parts?.[1] ?? "", key: parts?.[2] ?? lines.join("\n") },
    };
  },
  async create(session, inputs) {
    await put(session, inputs, lineOf(inputs));
  },
  async update(session, _olds, news) {
    await put(session, news, lineOf(news));
  },
  async delete(session, inputs) {
    await put(session, inputs, "");
  },
};
