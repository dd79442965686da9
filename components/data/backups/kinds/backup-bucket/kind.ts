import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import { bucketConstants, copyProblem, isKey, keySettings, renderRclone } from "../../live/bucket";
import type { BackupBucketInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", bucketConstants);
const READ = script("read_bucket");
const LIST = script("list_bucket");
const APPLY = script("apply_bucket");
const REMOVE = script("remove_bucket");

export const kind: Kind<BackupBucketInputs> = {
  type: "croft:backups:BackupBucket",
  onChange: { access: "silent", bucket: "update", keyId: "update", secretKey: "update" },

  check: (inputs) =>
    (["keyId", "secretKey"] as const)
      .filter((property) => !isKey(inputs[property]))
      .map((property) => ({
        property,
        reason: `is empty, or has blanks or quotes; set it again with \`npx croft secret set ${keySettings[property]}\``,
      })),

  id: ({ access }) => access.host,

  describe: ({ op, inputs }) => ({
    subject: onHost(inputs.access),
    verb: op === "delete" ? "disconnect" : "connect",
    object: `${inputs.access.host} ${op === "delete" ? "from" : "to"} the bucket ${urlOf(inputs)}`,
  }),

  async read(reader, declared) {
    const { facts } = await reader.probe(declared.access, { text: READ });
    if (facts["since"] === undefined) return undefined;
    const same =
      facts["hash"]?.trim() === sha256(renderRclone(declared.bucket, declared)) &&
      facts["rights"] === "";
    const secretKey = same ? declared.secretKey : "[differs, is missing, or can be read by others]";
    const problem = copyProblem(facts, Number(facts["now"]));
    return {
      inputs: { ...declared, secretKey },
      warnings: problem === undefined ? [] : [`${declared.access.host}: ${problem}`],
    };
  },

  async refuse(reader, declared) {
    const { facts } = await reader.probe(declared.access, { text: LIST, vars: varsOf(declared) });
    return facts["refusal"] === undefined ? [] : [`${urlOf(declared)}: ${facts["refusal"]}`];
  },

  create: apply,
  update: (session, _olds, news) => apply(session, news),

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE });
  },
};

const urlOf = ({ bucket }: BackupBucketInputs) => `${bucket.endpoint}/${bucket.path}`;

const varsOf = (inputs: BackupBucketInputs) => ({
  config_with_keys: renderRclone(inputs.bucket, inputs),
  destination: urlOf(inputs),
});

async function apply(session: Session, inputs: BackupBucketInputs): Promise<void> {
  await session.run(inputs.access, { text: APPLY, vars: varsOf(inputs) });
}
