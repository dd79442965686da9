import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { allEncrypted } from "../../live/inputs";
import { readyControlPlane } from "../../live/membership/members";
import { nodeConstants } from "../../live/shell";
import type { EncryptedSecretsInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", nodeConstants);
const read = { text: script("read_secrets") };
const rewrite = { text: script("rewrite_secrets") };

const base64 = (text: string) => Buffer.from(text).toString("base64");
const range = { key: base64("/registry/secrets/"), range_end: base64("/registry/secrets0") };

/**
 * A transaction that succeeds if all values begin with "k8s:enc:", so that no Secret has to leave
 * etcd. Plain ones begin with "k8s" and a NUL byte, and sort before that. It also fails if there is
 * no Secret, hence the count.
 * @see etcd, api/etcdserverpb/rpc.proto, message Compare
 */
const vars = {
  query: JSON.stringify({
    compare: [{ ...range, target: "VALUE", result: "GREATER", value: base64("k8s:enc:") }],
    failure: [{ request_range: { ...range, count_only: true } }],
  }),
};

async function encrypt(session: Session, { members }: EncryptedSecretsInputs): Promise<void> {
  const through = await readyControlPlane(session, members);
  await session.run(through, { ...rewrite, vars }, { timeoutSeconds: 1800 });
}

export const kind: Kind<EncryptedSecretsInputs> = {
  type: "croft:kubernetes:EncryptedSecrets",
  onChange: { cluster: "silent", members: "silent", secrets: "update" },
  onlyChecks: true,
  id: ({ cluster }) => cluster,
  describe({ op, inputs: { cluster } }) {
    if (op === "delete")
      return { verb: "stop checking", object: `that the Secrets of ${cluster} are encrypted` };
    return { verb: "encrypt", object: `the existing Secrets of ${cluster}` };
  },

  /** If no member of etcd answers, the ControlPlane resources report that. */
  async read(reader, declared) {
    const answers = await firstThenOthers(
      declared.members,
      async (access) =>
        (await reader.probe(access, { ...read, vars }).catch(() => undefined))?.facts["stored"],
      (stored) => stored !== undefined,
    );
    if (answers.every((stored) => stored === undefined)) return { inputs: declared };
    const secrets = answers.includes("plain") ? "some are not encrypted" : allEncrypted.secrets;
    return { inputs: { ...declared, secrets } };
  },

  create: encrypt,
  update: (session, _olds, news) => encrypt(session, news),
  delete: () => Promise.resolve(),
};
