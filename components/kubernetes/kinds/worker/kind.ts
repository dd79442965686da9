import type { Answer, Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { type NodeInputs, nodeOnChange } from "../../live/inputs";
import { fileLines } from "../../live/node/files";
import { renderBootstrap } from "../../live/node/kubeconfig-files";
import { fullNodeWarnings } from "../../live/node/memory";
import { joinCluster, joinFaults, withToken } from "../../live/membership/joining";
import { leaveCluster } from "../../live/membership/leaving";
import { memberFact, readyControlPlane } from "../../live/membership/members";
import { applyStrictModes, configureKubelet } from "../../live/node/kubelet-options";
import { liveNode, nodeOutputs, nodeWarnings, READ_NODE } from "../../live/node/node-read";
import {
  awaitNode,
  restrictPermissions,
  recordMember,
  restartKubelet,
  restoreKubeletConf,
  restoreKubeletFiles,
  restoreNetwork,
} from "../../live/node/repairing";
import { settleNode } from "../../live/membership/settling";
import { nodeConstants } from "../../live/shell";
import { minorSteps, upgradeFaults } from "../../live/upgrade/validate";
import { linkBinaries, upgradeRefusals, upgradeWorker } from "../../live/upgrade/upgrading";
import { Turns } from "../../live/upgrade/turns";
import type { WorkerInputs } from "./resource";

/** The engine updates all workers at once, but a new option must fail on no more than one. */
const optionTurns = new Turns();

export const kind: Kind<WorkerInputs> = {
  type: "croft:kubernetes:Worker",
  optional: ["strictModes"],
  onChange: nodeOnChange,

  id: ({ cluster, node }) => `${cluster}/${node}`,

  describe({ op, inputs: { node, cluster } }) {
    const subject = { host: node };
    if (op === "create")
      return { subject, verb: "join", object: `${node} to ${cluster} as a worker` };
    if (op === "delete")
      return {
        subject,
        verb: "drain",
        object: `${node}, remove it from ${cluster} and clear the host`,
      };
    return [
      { subject, verb: "update", object: `worker ${node}` },
      { subject, verb: "possibly restart", object: "its Kubernetes components" },
    ];
  },

  refuse: async (reader, declared, live) => [
    ...upgradeFaults(live?.version, declared.version, minorSteps.worker),
    ...(await upgradeRefusals(reader, declared, live)),
    ...(await joinFaults(reader, declared, "a worker", live)),
  ],

  warn: fullNodeWarnings,

  async read(reader, declared) {
    const answer = await probeWorker(reader, declared);
    if (memberFact(answer, declared.node) === undefined) return undefined;
    const warnings = nodeWarnings(declared.node, answer);
    return { inputs: liveNode(declared, answer), outputs: nodeOutputs(answer), warnings };
  },

  async create(session, inputs) {
    await joinCluster(session, inputs);
    if (inputs.kubeletConfig !== "") await configureKubelet(session, inputs);
    await settle(session, inputs);
    await applyStrictModes(session, inputs);
    return nodeOutputs(await probeWorker(session, inputs));
  },

  async update(session, olds, news, changed) {
    if (changed.includes("membership")) await recordMember(session, news);
    if (changed.includes("permissions")) await restrictPermissions(session, news);
    // Before anything that stops a pod: only a running kubelet starts it again.
    if (changed.includes("kubeletFiles")) await restoreKubeletFiles(session, news);
    if (changed.includes("kubeletConfig")) {
      session.progress("waiting for its turn");
      await optionTurns.take(news.cluster, () => configureKubelet(session, news));
    }
    if (changed.includes("kubelet")) await restartKubelet(session, news);
    if (changed.includes("certificates")) await renewCertificate(session, news);
    if (changed.includes("network")) await restoreNetwork(session, news, news.endpoint);
    if (changed.includes("kubeconfigs")) await restoreKubeletConf(session, news);
    if (changed.includes("version")) await upgradeWorker(session, news);
    else if (changed.includes("programs")) await linkBinaries(session, news);
    if (changed.includes("unit") || changed.includes("membership"))
      await restartKubelet(session, news);
    // A recreated Node object has different pod CIDRs.
    if (changed.includes("membership")) await restoreNetwork(session, news, news.endpoint, 60);
    await settle(session, news, olds.labels);
    await applyStrictModes(session, news);
    return nodeOutputs(await probeWorker(session, news));
  },

  delete: leaveCluster,
};

function probeWorker(reader: Reader, { access, node, endpoint }: WorkerInputs): Promise<Answer> {
  return reader.probe(access, { text: READ_NODE, vars: { node, server: endpoint } });
}

/** Labels come before readiness: pods meant for this node may be waiting for them. */
async function settle(
  session: Session,
  inputs: WorkerInputs,
  former?: WorkerInputs["labels"],
): Promise<void> {
  await awaitNode(session, inputs, inputs.endpoint, { ready: false, seconds: 60 });
  await settleNode(session, await readyControlPlane(session, inputs.peers), inputs, former);
  // A slow board takes minutes to start its first pods.
  await awaitNode(session, inputs, inputs.endpoint, { ready: true, seconds: 600 });
}

const bootstrap = "/etc/kubernetes/bootstrap-kubelet.conf";

const script = shellScripts(__dirname, "kind.sh", { ...nodeConstants, BOOTSTRAP_FILE: bootstrap });
const createToken = { text: script("create_token") };
const renew = { text: script("renew_certificate") };

/**
 * Gets a new certificate for the kubelet by TLS bootstrapping, with a token that is deleted
 * afterwards.
 */
async function renewCertificate(session: Session, inputs: NodeInputs): Promise<void> {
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
