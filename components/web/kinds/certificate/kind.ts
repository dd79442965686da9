import type { Kind, Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { firstThenOthers, SilentError } from "../../../../provider/silence";
import { readyControlPlane } from "../../../kubernetes/live/membership/members";
import { nodeConstants } from "../../../kubernetes/live/shell";
import { certificateLabel, certificateList, renewalFolder } from "../../live/certificates";
import { observeCertificate } from "./observe";
import type { CertificateInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  LABEL: certificateLabel,
  LIST: certificateList,
  FOLDER: renewalFolder,
});
const LIST = script("list_certificates");
const GET = script("get_certificate");
const REMOVE = script("remove_certificate");

/** The certificates of other web apps may be issued first, and each takes some ten seconds. */
const issueSeconds = 900;

/** lego waits up to an hour for slow DNS providers, and then reports what it was waiting for. */
const wildcardSeconds = 4000;

async function get(session: Session, { members, secret, hostname }: CertificateInputs) {
  const through = await readyControlPlane(session, members);
  const vars = { place: secret, hostname };
  const timeoutSeconds = hostname.startsWith("*") ? wildcardSeconds : issueSeconds;
  await session.run(through, { text: GET, vars }, { timeoutSeconds });
}

export const kind: Kind<CertificateInputs> = {
  type: "croft:web:Certificate",
  onChange: {
    members: "silent",
    secret: "replace",
    hostname: "update",
    server: "update",
    standing: "update",
  },
  id: ({ secret }) => secret,
  describe({ op, inputs: { hostname, server } }) {
    if (op === "delete") return { verb: "remove", object: `the certificate of ${hostname}` };
    const authority = new URL(server).hostname;
    return { verb: "get", object: `a certificate for ${hostname} from ${authority}` };
  },

  async read(reader, declared) {
    const results = await firstThenOthers(
      declared.members.filter(({ offline }) => offline !== true),
      (access) => reader.probe(access, { text: LIST }).catch(() => undefined),
      (answer) => answer?.code === 0,
    );
    const answer = results.find((one) => one?.code === 0);
    if (answer === undefined) throw new SilentError("reading the certificates: no API answers");
    const inputs = observeCertificate(declared, answer.facts["list"] ?? "");
    return inputs && { inputs };
  },
  create: get,
  update: (session, _olds, news) => get(session, news),
  async delete(session, { members, secret }) {
    const through = await readyControlPlane(session, members);
    await session.run(through, { text: REMOVE, vars: { place: secret } });
  },
};
