import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { dueCertificates } from "../../live/node/certificates";
import { transientConfigFile, transientConfigLines } from "../../live/node/files";
import { staticPods } from "../../live/node/node-files";
import { expiriesOf } from "../../live/node/node-read";
import { nodeConstants } from "../../live/shell";
import { mayPause } from "./gate";
import { probeControlPlane, serverCertificates } from "./reading";
import type { ControlPlaneInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  TRANSIENT_CONFIG_FILE: transientConfigFile,
  SERVER_CERTIFICATES: serverCertificates,
  STATIC_PODS: staticPods,
});
const renew = { text: script("renew_certificates") };
const readExpiry = { text: script("read_etcd_expiry") };
const renewEtcd = { text: script("renew_etcd_certificates") };

/**
 * Renews the certificates of this control plane and restarts the servers that use them.
 * @throws Error if etcd would lose its quorum while this member restarts
 */
export async function renewCertificates(
  session: Session,
  inputs: ControlPlaneInputs,
): Promise<void> {
  // A peer that fails here reports that in its own update.
  await Promise.allSettled(inputs.peers.map((peer) => renewExpiredEtcd(session, peer)));
  await mayPause(session, inputs);
  const expiries = expiriesOf(
    await probeControlPlane(session, inputs),
    inputs.authorities,
    inputs.node,
  );
  const due = dueCertificates(expiries);
  const useless = expiries.filter(({ fault }) => fault !== "").map(({ name }) => name);
  await session.run(
    inputs.access,
    {
      ...renew,
      vars: {
        kubelet: due.includes("kubelet") ? "yes" : "no",
        useless: useless.join(" "),
      },
    },
    { timeoutSeconds: 900, stdin: transientConfigLines(inputs.configuration) },
  );
}

/**
 * A restarted member cannot connect to peers with expired certificates, and their own updates wait
 * until it is healthy. So their etcd certificates are renewed ahead of their turn.
 */
async function renewExpiredEtcd(session: Session, peer: HostAccess): Promise<void> {
  if (peer.offline || !(await session.probe(peer, readExpiry)).facts["expired"]) return;
  session.progress(`renewing the expired etcd certificates of ${peer.host}`);
  await session.run(peer, renewEtcd);
}
