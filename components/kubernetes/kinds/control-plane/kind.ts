import type { Kind, Session } from "#provider/kind";
import { fullNodeWarnings } from "../../live/node/memory";
import { nodeOnChange, settled } from "../../live/inputs";
import { joinCluster, joinFaults } from "../../live/membership/joining";
import { leaveCluster } from "../../live/membership/leaving";
import { applyStrictModes, configureKubelet } from "../../live/node/kubelet-options";
import { nodeOutputs, nodeWarnings } from "../../live/node/node-read";
import {
  restrictPermissions,
  recordMember,
  restartKubelet,
  restoreKubeletFiles,
  restoreNetwork,
} from "../../live/node/repairing";
import { settleNode } from "../../live/membership/settling";
import { minorSteps, upgradeFaults } from "../../live/upgrade/validate";
import { linkBinaries, upgradeControlPlane, upgradeRefusals } from "../../live/upgrade/upgrading";
import { Slots } from "#provider/ssh/slots";
import { gate, mayPause, gateAfterRepair } from "./gate";
import { liveControlPlane, postponedRenewal, probeControlPlane, serverOf } from "./reading";
import { encryptionFaults, replaceManifests, uploadConfiguration } from "./configuring";
import { restoreAuthorities, restoreKubeconfigs, restoreManifests } from "./repairing";
import { renewCertificates } from "./renewing";
import type { ControlPlaneInputs } from "./resource";

/**
 * The engine deletes several control planes at once, but none may leave through another that is
 * being reset.
 */
const departures = new Slots(1);

export const kind: Kind<ControlPlaneInputs> = {
  type: "croft:kubernetes:ControlPlane",
  optional: ["strictModes"],
  onChange: {
    ...nodeOnChange,
    configuration: "update",
    authorities: "update",
    manifests: "update",
  },

  id: ({ cluster, node }) => `${cluster}/${node}`,

  describe({ op, inputs: { node, cluster } }) {
    const subject = { host: node };
    if (op === "create")
      return { subject, verb: "join", object: `${node} to ${cluster} as a control plane` };
    if (op === "delete")
      return {
        subject,
        verb: "drain",
        object: `${node}, remove it from etcd and ${cluster}, and clear the host`,
      };
    return [
      { subject, verb: "update", object: `control plane ${node}` },
      { subject, verb: "possibly restart", object: "its Kubernetes components" },
    ];
  },

  refuse: async (reader, declared, live) => [
    ...upgradeFaults(live?.version, declared.version, minorSteps.controlPlane),
    ...(await upgradeRefusals(reader, declared, live)),
    ...(await joinFaults(reader, declared, "a control plane", live)),
    ...(await encryptionFaults(reader, declared, live)),
  ],

  warn: fullNodeWarnings,

  async read(reader, declared) {
    const answer = await probeControlPlane(reader, declared);
    const inputs = liveControlPlane(declared, answer);
    if (inputs === undefined) return undefined;
    const warnings = [
      ...nodeWarnings(declared.node, answer),
      ...postponedRenewal(declared, answer),
    ];
    return { inputs, outputs: nodeOutputs(answer), warnings };
  },

  async create(session, inputs) {
    await joinCluster(session, inputs, inputs);
    await gate(session, inputs);
    const joined = await probeControlPlane(session, inputs);
    const live = liveControlPlane(inputs, joined);
    // A join takes the validity from the cluster's configuration, which this run may not have
    // updated yet.
    if (live?.certificates !== settled.certificates) {
      await renewCertificates(session, inputs);
      await gate(session, inputs);
    }
    // kubeadm gives a new control plane the cluster's version. In a run that also upgrades, the
    // control planes after it are not upgraded yet.
    const server = joined.facts["server_version"] || inputs.version;
    if (server !== inputs.version) await upgrade(session, inputs);
    // The same holds for the flags. `kubeadm init` has had none of the owner's, so that a bad one
    // can be undone here.
    if ((await replaceManifests(session, inputs)) || live?.configuration !== inputs.configuration) {
      await uploadConfiguration(session, inputs);
      await gate(session, inputs);
    }
    if (live?.kubeletConfig !== inputs.kubeletConfig) await configureKubelet(session, inputs);
    await settleNode(session, inputs.access, inputs);
    await applyStrictModes(session, inputs);
    return nodeOutputs(await probeControlPlane(session, inputs));
  },

  async update(session, olds, news, changed) {
    if (changed.includes("membership")) await recordMember(session, news);
    if (changed.includes("permissions")) await restrictPermissions(session, news);
    const mustRestart =
      changed.includes("authorities") && (await restoreAuthorities(session, news));
    // Before anything that stops a pod: only a running kubelet, with all four manifests, starts it
    // again.
    if (changed.includes("kubeletFiles")) await restoreKubeletFiles(session, news);
    if (changed.includes("kubeletConfig")) await configureKubelet(session, news);
    if (changed.includes("kubelet")) await restartKubelet(session, news);
    if (changed.includes("manifests")) await restoreManifests(session, news);
    // Before anything that queries an API server, which may not be able to serve without these.
    if (changed.includes("certificates") || mustRestart) await renewCertificates(session, news);
    if (changed.includes("network")) await restoreNetwork(session, news, serverOf(news));
    if (changed.includes("kubeconfigs")) await restoreKubeconfigs(session, news);
    if (changed.includes("version")) await upgrade(session, news);
    else if (changed.includes("programs")) await linkBinaries(session, news);
    if (changed.includes("configuration")) {
      await replaceManifests(session, news);
      await gateAfterRepair(session, news);
      await uploadConfiguration(session, news);
    }
    if (changed.includes("unit") || changed.includes("membership"))
      await restartKubelet(session, news);
    if (await gateAfterRepair(session, news)) {
      // A recreated Node object has different pod CIDRs.
      if (changed.includes("membership")) await restoreNetwork(session, news, serverOf(news), 60);
      await settleNode(session, news.access, news, olds.labels);
    }
    await applyStrictModes(session, news);
    return nodeOutputs(await probeControlPlane(session, news));
  },

  async delete(session, inputs) {
    session.progress("waiting for its turn");
    await departures.use(() => leaveCluster(session, inputs));
  },
};

async function upgrade(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  await mayPause(session, inputs);
  await upgradeControlPlane(session, inputs, serverOf(inputs), () => gate(session, inputs));
}
