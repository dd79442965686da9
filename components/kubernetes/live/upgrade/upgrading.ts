import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { backupSeconds, backupConstants } from "#components/data/backups/live/places";
import { whileReplacingAddons } from "../addons/addons";
import { transientConfigFile, transientConfigLines } from "../node/files";
import type { NodeInputs } from "../inputs";
import { readyControlPlane } from "../membership/members";
import { awaitNode } from "../node/repairing";
import { nodeConstants } from "../shell";
import { stopScriptSeconds } from "../pods/stopping";
import { drainRefusals } from "../pods/unkept";
import { Turns } from "./turns";

const script = shellScripts(__dirname, "upgrading.sh", {
  ...nodeConstants,
  ...backupConstants,
  TRANSIENT_CONFIG_FILE: transientConfigFile,
});
const upgradeServers = { text: script("upgrade_servers") };
const upgradeConfiguration = { text: script("upgrade_configuration") };
const drain = { text: script("cordon_and_drain") };
const switchKubelet = { text: script("switch_kubelet") };
const link = { text: script("link_binaries") };

/** Long, because kubeadm first pulls the images of the new version. */
const pullSeconds = 1800;

/**
 * Upgrades a control plane: its servers, then, after a drain, its kubelet.
 * @param gate waits until the control plane is healthy again
 * @see kubernetes.io, "Upgrading kubeadm clusters"
 */
export async function upgradeControlPlane(
  session: Session,
  inputs: NodeInputs & { readonly configuration: string },
  server: string,
  gate: () => Promise<void>,
): Promise<void> {
  const { access, version, configuration } = inputs;
  // kubeadm decides which control plane upgrades the addons.
  await whileReplacingAddons(session, access, () =>
    session.run(
      access,
      { ...upgradeServers, vars: { version } },
      { timeoutSeconds: backupSeconds + pullSeconds, stdin: transientConfigLines(configuration) },
    ),
  );
  await gate();
  await upgradeKubelet(session, inputs, access, server);
}

/** Why a node cannot be drained for its upgrade. @param live absent for a new node */
export async function upgradeRefusals(
  reader: Reader,
  { access, version, acceptedLosses }: NodeInputs,
  live?: NodeInputs,
): Promise<string[]> {
  const isUpgraded = live !== undefined && live.version !== version;
  return isUpgraded ? drainRefusals(reader, [access], acceptedLosses) : [];
}

const turns = new Turns();

/** Upgrades a worker; one worker of a cluster at a time. */
export function upgradeWorker(session: Session, inputs: NodeInputs): Promise<void> {
  session.progress("waiting for its turn");
  return turns.take(inputs.cluster, async () => {
    session.signal.throwIfAborted();
    const { access, version, endpoint } = inputs;
    const through = await readyControlPlane(session, inputs.peers);
    await session.run(access, { ...upgradeConfiguration, vars: { version } });
    await upgradeKubelet(session, inputs, through, endpoint);
  });
}

async function upgradeKubelet(
  session: Session,
  inputs: NodeInputs,
  through: HostAccess,
  server: string,
): Promise<void> {
  const { access, node, version } = inputs;
  await session.run(through, { ...drain, vars: { node } }, { timeoutSeconds: stopScriptSeconds });
  await session.run(access, { ...switchKubelet, vars: { version } });
  await awaitNode(session, inputs, server, { ready: true, seconds: 240 });
}

/** Switches the host's commands to the version that its node runs. */
export async function linkBinaries(session: Session, { access, version }: NodeInputs) {
  await session.run(access, { ...link, vars: { version } });
}
