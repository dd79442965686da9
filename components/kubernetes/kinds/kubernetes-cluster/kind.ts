import { isDeepStrictEqual } from "node:util";
import { replaceCommand } from "#inventory/suggest";
import type { Answer, Kind, Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import {
  addonsStatus,
  canReadAddons,
  dropCorefile,
  recordAddons,
  restoreAddons,
} from "../../live/addons/addons";
import { etcdStatus, restoreEtcd } from "../../live/etcd/etcd-status";
import { fileLines, kubeadmFile, sentAuthorities } from "../../live/node/files";
import { memberFact, foreignFileFaults } from "../../live/membership/members";
import { rivalClasses, unreadyPods } from "../../live/pods/pods";
import { nodeConstants } from "../../live/shell";
import type { Candidate, ClusterInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", nodeConstants);
const probe = { text: script("read_cluster") };
const initialise = { text: script("initialise_cluster") };

/** What cannot change during a cluster's life. */
const immutableInputs = ["cluster", "authority", "podNetwork", "serviceNetwork"] as const;

export const kind: Kind<ClusterInputs> = {
  type: "croft:kubernetes:Cluster",
  optional: ["dnsTolerations"],
  onChange: {
    cluster: "update",
    candidates: "silent",
    // Each member upgrades by itself.
    version: "silent",
    authority: "update",
    authorities: "silent",
    podNetwork: "update",
    serviceNetwork: "update",
    corefile: "update",
    dnsHosts: "update",
    dnsTolerations: "update",
    addons: "update",
    etcd: "update",
  },

  id: ({ cluster }) => cluster,

  describe: ({ op, inputs: { cluster } }) =>
    ({
      create: { verb: "initialise", object: `cluster ${cluster} on a reachable control plane` },
      update: { verb: "restore", object: `etcd and the addons of ${cluster}` },
      delete: { verb: "forget", object: `cluster ${cluster}, whose members have left` },
    })[op],

  async read(reader, declared) {
    const [answers, addons, etcd, pods, classes] = await Promise.all([
      survey(reader, declared),
      addonsStatus(reader, hostsOf(declared), declared),
      etcdStatus(reader, hostsOf(declared)),
      unreadyPods(reader, hostsOf(declared)),
      rivalClasses(reader, hostsOf(declared)),
    ]);
    const member = answers.find(({ facts }) => facts["member"]);
    if (member === undefined) return undefined;
    const { facts } = member;
    const same = facts["member"] === sha256(declared.authority);
    return {
      inputs: {
        ...declared,
        dnsTolerations: undefined,
        authority: same ? declared.authority : facts["authority"] || "another one",
        podNetwork: facts["pods"] || declared.podNetwork,
        serviceNetwork: facts["services"] || declared.serviceNetwork,
        ...addons,
        etcd,
      },
      warnings: [...pods, ...classes],
    };
  },

  async create(session, inputs) {
    const answers = await survey(session, inputs, "all");
    const own = sha256(inputs.authority);
    // A run that was killed may have initialised it without recording that.
    if (answers.some(({ facts }) => facts["member"] === own)) {
      await restoreEtcd(session, hostsOf(inputs));
      await settleAddons(session, inputs);
      return;
    }
    const begun = answers.find(({ facts }) => facts["running"] !== undefined) ?? answers[0]!;
    const { access, unit, configuration, initialConfiguration = configuration } = begun.candidate;
    session.progress(`on ${access.host}`);
    await session.run(
      access,
      { ...initialise, vars: { version: inputs.version, unit, digest: own } },
      { timeoutSeconds: 600, stdin: initialFiles(inputs, initialConfiguration) },
    );
    await recordAddons(session, access);
    await settleAddons(session, inputs);
  },

  async refuse(reader, declared, live) {
    if (live === undefined) {
      const answers = await survey(reader, declared, "all");
      return [...foreignClusterFaults(declared, answers), ...absentFaults(declared, answers)];
    }
    const changes = immutableInputs
      .filter((input) => live[input] !== declared[input])
      .map((input) => `${input} (${brief(live[input])} to ${brief(declared[input])})`);
    if (changes.length === 0) return [];
    return [
      `${changes.join(", ")} of a running cluster cannot be changed; declare the running values, or destroy the cluster first`,
    ];
  },

  /** Only etcd, the addons and the Corefile can differ: `refuse` rejects the rest. */
  async update(session, olds, news, changed) {
    // A host is often declared offline during an outage, and the control planes, which would end
    // that, wait for this resource. The next read finds the difference again.
    if (changed.join() === "dnsHosts" && !(await canReadAddons(session, hostsOf(news)))) return;
    // While etcd is full, the API accepts no change.
    await restoreEtcd(session, hostsOf(news));
    if (olds.corefile !== "" && news.corefile === "") await dropCorefile(session, hostsOf(news));
    await restoreAddons(session, news.candidates, news);
  },

  async delete() {},
};

async function settleAddons(session: Session, inputs: ClusterInputs): Promise<void> {
  const live = await addonsStatus(session, hostsOf(inputs), inputs);
  const compared = ["addons", "corefile", "dnsHosts", "dnsTolerations"] as const;
  if (compared.some((input) => !isDeepStrictEqual(live[input], inputs[input])))
    await restoreAddons(session, inputs.candidates, inputs);
}

const hostsOf = ({ candidates }: ClusterInputs) => candidates.map(({ access }) => access);

interface CandidateAnswer {
  readonly candidate: Candidate;
  readonly facts: Answer["facts"];
}

/** Other clusters, or files of their nodes, on the candidates: only a person may remove them. */
function foreignClusterFaults(
  { cluster, authority }: ClusterInputs,
  answers: readonly CandidateAnswer[],
): string[] {
  const own = sha256(authority);
  return answers.flatMap(({ candidate: { access }, facts }) => {
    const theirs = facts["member"] ?? (facts["running"] && sha256(facts["authority"] ?? ""));
    if (theirs !== undefined && theirs !== own)
      return [
        `${access.host} runs a cluster other than ${cluster}, with another certificate authority; to discard it, reset ` +
          "that host by hand (kubeadm reset)",
      ];
    return foreignFileFaults(access.host, facts);
  });
}

/**
 * A host that is declared offline may hold the cluster. A second one with the same CA would take
 * over its nodes.
 */
function absentFaults(
  { authority, candidates }: ClusterInputs,
  answers: readonly CandidateAnswer[],
): string[] {
  const absent = candidates.flatMap(({ access }) => (access.offline === true ? [access.host] : []));
  const own = sha256(authority);
  if (absent.length === 0 || answers.some(({ facts }) => facts["member"] === own)) return [];
  return [
    `it may already be on ${absent.join(" or ")}, declared "state: offline" in the inventory; switch that host on and remove ` +
      `that line. If it is gone for good, undo your other edits for it, and run ${replaceCommand(absent[0]!)}`,
  ];
}

/**
 * Facts of the candidates that can be reached.
 * @param need "all" fails if one cannot be reached: it could be a member, so a cluster may exist
 */
async function survey(
  reader: Reader,
  { candidates }: ClusterInputs,
  need: "any" | "all" = "any",
): Promise<CandidateAnswer[]> {
  const online = candidates.filter(({ access }) => access.offline !== true);
  const answers = await Promise.allSettled(
    online.map(async ({ access }) => {
      const answer = await reader.probe(access, probe);
      memberFact(answer, access.host);
      return answer;
    }),
  );
  const found = answers.flatMap((answer, i) =>
    answer.status === "fulfilled" ? [{ candidate: online[i]!, facts: answer.value.facts }] : [],
  );
  const failed = answers.find((answer) => answer.status === "rejected");
  const proved = need === "any" && found.some(({ facts }) => facts["member"] !== undefined);
  if (failed !== undefined && !proved) throw failed.reason;
  return found;
}

function initialFiles({ authorities }: ClusterInputs, configuration: string): string {
  return fileLines([...sentAuthorities(authorities), kubeadmFile(configuration)]);
}

function brief(text: string): string {
  return text.includes("\n") ? `sha256 ${sha256(text).slice(0, 12)}` : text;
}
