import type { Kind } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { ensureCertificate, listCertificates, script } from "../../live/acme/issue";
import { observeCertificate } from "../../live/acme/observe";
import type { CertificateInputs } from "../../live/acme/inputs";
import { shadowWarnings } from "./shadowed";

const REMOVE = script("remove_certificate");

export const kind: Kind<CertificateInputs> = {
  type: "croft:web:Certificate",
  optional: ["shadowed"],
  onChange: {
    members: "silent",
    secret: "replace",
    hostname: "update",
    server: "update",
    standing: "update",
    shadowed: "silent",
  },
  id: ({ secret }) => secret,
  describe({ op, inputs: { hostname, server } }) {
    if (op === "delete") return { verb: "remove", object: `the certificate of ${hostname}` };
    const authority = new URL(server).hostname;
    return {
      verb: "get",
      object: `a certificate for ${hostname.replace(",", " and ")} from ${authority}`,
    };
  },

  async read(reader, declared) {
    const list = await listCertificates(reader, declared.members);
    if (list === undefined) throw new SilentError("reading the certificates: no API answers");
    const inputs = observeCertificate(declared, list);
    return inputs && { inputs };
  },
  async warn(_reader, { shadowed }, live) {
    const isNew = shadowed !== undefined && !live?.hostname.split(",").includes(shadowed.name);
    return isNew ? shadowWarnings(shadowed) : [];
  },
  create: ensureCertificate,
  update: (session, _olds, news) => ensureCertificate(session, news),
  async delete(session, { members, secret }) {
    const through = await readyControlPlane(session, members);
    await session.run(through, { text: REMOVE, vars: { place: secret } });
  },
};
