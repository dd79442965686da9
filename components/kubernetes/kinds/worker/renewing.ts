import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { fileLines } from "../../live/node/files";
import type { NodeInputs } from "../../live/inputs";
import { withToken } from "../../live/membership/joining";
import { renderBootstrap } from "../../live/node/kubeconfig-files";
import { readyControlPlane } from "../../live/membership/members";
import { nodeConstants } from "../../live/shell";

const bootstrap = "/etc/kubernetes/bootstrap-kubelet.conf";

const script = shellScripts(__dirname, "kind.sh", { ...nodeConstants, BOOTSTRAP_FILE: bootstrap });
const createToken = { text: script("create_token") };
const renew = { text: script("renew_certificate") };

/** Gets a new certificate for the kubelet by TLS bootstrapping, with a token that is deleted afterwards. */
export async function renewCertificate(session: Session, inputs: NodeInputs): Promise<void> {
  await withToken(
    session,
    await readyControlPlane(session, inputs.peers, 120),
    createToken,
    (token) =>
      session.run(inputs.access, renew, {
        stdin: fileLines([
          { path: bootstrap, mode: "600", content: renderBootstrap(inputs, token) },
        ]),
      }),
  );
}
