import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { joinConfiguration } from "../../live/addons/addon-objects";
import { recordAddons } from "../../live/addons/addons";
import {
  encryptionFiles,
  fileLines,
  kubeadmFile,
  transientConfigFile,
  transientConfigLines,
} from "../../live/node/files";
import { nodeConstants } from "../../live/shell";
import type { ControlPlaneInputs } from "./resource";

const script = shellScripts(__dirname, "configuring.sh", {
  ...nodeConstants,
  TRANSIENT_CONFIG_FILE: transientConfigFile,
});
const replace = { text: script("replace_manifests") };
const upload = { text: script("upload_configuration") };
const unmark = { text: script("end_reconfiguring") };
const readDecryption = { text: script("read_decryption") };

/**
 * Restarts the servers whose manifests the configuration changes. It needs no API, so it also
 * repairs one that an option keeps down.
 * @returns whether there were any; `uploadConfiguration` must follow then
 * @throws Error if the API server does not start with it, after restoring the former manifests
 */
export async function replaceManifests(
  session: Session,
  { access, configuration }: ControlPlaneInputs,
): Promise<boolean> {
  const options = { timeoutSeconds: 900, stdin: transientConfigLines(configuration) };
  return (await session.run(access, replace, options)).facts["changed"] !== undefined;
}

/**
 * Recreates the certificate and the kubelet's configuration, and uploads the configuration for
 * later joins.
 */
export async function uploadConfiguration(session: Session, inputs: ControlPlaneInputs) {
  await session.run(inputs.access, upload, {
    stdin: fileLines([kubeadmFile(inputs.configuration)]),
  });
  await recordAddons(session, inputs.access, joinConfiguration);
  await session.run(inputs.access, unmark);
}

const encrypts = ({ configuration }: ControlPlaneInputs) =>
  configuration.includes(encryptionFiles.encrypting);

/**
 * Why this control plane may not begin to encrypt Secrets: another one could not read them. One
 * that an old state describes may have no key.
 * @param live absent for a new control plane
 */
export async function encryptionFaults(
  reader: Reader,
  declared: ControlPlaneInputs,
  live?: ControlPlaneInputs,
): Promise<string[]> {
  if (!encrypts(declared) || (live !== undefined && encrypts(live))) return [];
  const isKeyless = async (peer: HostAccess) =>
    // Without a known configuration, this is a join or a repair, which a host that is off must not
    // hold up.
    peer.offline === true
      ? Boolean(live?.configuration)
      : (await reader.probe(peer, readDecryption)).facts["keyless"] !== undefined;
  const keyless = await Promise.all(declared.peers.map(isKeyless));
  const names = declared.peers.filter((_, i) => keyless[i]).map(({ host }) => host);
  if (names.length === 0) return [];
  return [
    `${names.join(" and ")} may be unable to decrypt Secrets; run \`npx croft up\` with \`kubernetes.hardened: false\` while all ` +
      "control planes are on, and then remove that line",
  ];
}
