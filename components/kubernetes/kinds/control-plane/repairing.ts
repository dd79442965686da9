import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import {
  fileLines,
  transientConfigFile,
  transientConfigLines,
  sentAuthorities,
} from "../../live/node/files";
import { kubeconfigFaults, kubeletConf } from "../../live/node/kubeconfig-files";
import { staticPods } from "../../live/node/node-files";
import { restoreKubeletConf } from "../../live/node/repairing";
import { nodeConstants } from "../../live/shell";
import { probeControlPlane, serverOf } from "./reading";
import type { ControlPlaneInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  STATIC_PODS: staticPods,
  TRANSIENT_CONFIG_FILE: transientConfigFile,
});
const receive = { text: script("receive_authorities") };
const recreate = { text: script("recreate_kubeconfigs") };
const restore = { text: script("restore_manifests") };

/**
 * Restores the certificate authorities.
 * @returns whether servers run with the wrong ones, and must be restarted
 */
export async function restoreAuthorities(
  session: Session,
  { access, authorities }: ControlPlaneInputs,
): Promise<boolean> {
  const stdin = fileLines(sentAuthorities(authorities));
  return (await session.run(access, receive, { stdin })).facts["misled"] !== undefined;
}

/**
 * Recreates the kubeconfigs that point elsewhere, with new certificates, and restarts the
 * components that use them.
 */
export async function restoreKubeconfigs(session: Session, inputs: ControlPlaneInputs) {
  const own = serverOf(inputs);
  const faults = kubeconfigFaults(await probeControlPlane(session, inputs), inputs, own);
  const files = faults.map(({ file }) => file);
  if (files.includes(kubeletConf)) await restoreKubeletConf(session, inputs, own);
  const names = files.filter((file) => file !== kubeletConf).join(" ");
  const options = { stdin: transientConfigLines(inputs.configuration) };
  if (names !== "") await session.run(inputs.access, { ...recreate, vars: { names } }, options);
}

/** Restores the static pod manifests from the copies taken when kubeadm created them. */
export async function restoreManifests(session: Session, inputs: ControlPlaneInputs) {
  await session.run(inputs.access, restore);
}
