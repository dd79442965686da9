import type { Kind, Session } from "#provider/kind";
import type { WantedCertificate } from "../../live/acme/inputs";
import { ensureCertificate, script } from "../../live/acme/issue";

const HAS_NAMESPACE = script("has_namespace");

async function ensureIfServing(session: Session, inputs: WantedCertificate): Promise<void> {
  const probe = { text: HAS_NAMESPACE, vars: { place: inputs.secret } };
  const answers = await Promise.all(
    inputs.members.map((access) => session.probe(access, probe).catch(() => undefined)),
  );
  if (!answers.some((answer) => answer?.code === 0)) return;
  await ensureCertificate(session, inputs).catch((error: Error) => {
    error.message +=
      "\nThe web apps keep their present names. Correct the DNS provider's credentials with `npx croft secret set lego:VARIABLE`, or undo the edit of `web`.";
    throw error;
  });
}

export const kind: Kind<WantedCertificate> = {
  type: "croft:web:EarlyCertificate",
  onChange: { members: "silent", secret: "update", hostname: "update", server: "update" },
  onlyChecks: true,
  id: ({ secret }) => secret,
  describe: ({ op, inputs: { hostname } }) => ({
    verb: op === "delete" ? "stop getting" : "get",
    object: `the certificate for ${hostname.replace(",", " and ")} before any name changes`,
    isComplete: true,
  }),
  read: (_reader, inputs) => Promise.resolve({ inputs }),
  create: ensureIfServing,
  update: (session, _olds, news) => ensureIfServing(session, news),
  delete: () => Promise.resolve(),
};
