import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { NodeInputs } from "../inputs";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "kubelet-options.sh", nodeConstants);
const configure = script("configure_kubelet");
const strict = { text: script("apply_strict_modes") };

/**
 * @throws Error if the kubelet does not start with the owner's options, after restoring the former
 * ones
 */
export async function configureKubelet(session: Session, inputs: NodeInputs): Promise<void> {
  const vars = { options: inputs.kubeletConfig.trimEnd() };
  await session.run(inputs.access, { text: configure, vars });
}

/** The last step on a node, since kubeadm and the repairs write these files with wider modes. */
export async function applyStrictModes(session: Session, inputs: NodeInputs): Promise<void> {
  if (inputs.strictModes) await session.run(inputs.access, strict);
}
