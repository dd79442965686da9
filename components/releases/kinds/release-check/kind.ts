import type { Kind, Session } from "../../../../provider/kind";
import { KubernetesApi } from "../../../kubernetes/live/api/api";
import { credentialsOf } from "../../../kubernetes/live/api/kubeconfig";
import { Cluster, upgradeScript } from "../../live/upgrade/cluster";
import { lastLogLines, podsOfRelease } from "../../live/upgrade/logs";
import { rollbackAdvice } from "../../live/upgrade/plan";
import { readRecord, removeRecord } from "../../live/upgrade/record";
import {
  answerSeconds,
  awaitWebApps,
  describeResponse,
  isAnswer,
  urlOf,
} from "../../live/upgrade/web-apps";
import { describeVersions } from "../../upgrade/versions";
import type { ReleaseCheckInputs } from "./resource";

export const kind: Kind<ReleaseCheckInputs> = {
  type: "croft:releases:ReleaseCheck",
  onChange: {
    release: "silent",
    namespace: "silent",
    kubeconfig: "silent",
    versions: "update",
    unfinished: "update",
    upgrade: "silent",
    secrets: "silent",
  },
  onlyChecks: true,
  id: ({ release }) => release,
  sentence: (verb, { release }) =>
    verb === "delete" ? `stop checking ${release}` : `check that ${release} works`,

  async read(_reader, declared) {
    const api = new KubernetesApi(credentialsOf(declared.kubeconfig));
    // The release's ReleaseObjects report an API that does not answer.
    const record = await readRecord((path) => api.request({ method: "GET", path }), declared)
      .catch(() => undefined)
      .finally(() => api.close());
    return { inputs: { ...declared, unfinished: record !== undefined } };
  },

  create: check,
  update: (session, _olds, news) => check(session, news),
  delete: () => Promise.resolve(),
};

async function check(session: Session, inputs: ReleaseCheckInputs): Promise<void> {
  const { release, namespace, versions, upgrade } = inputs;
  const cluster = await Cluster.through(session, upgrade.members);
  const record = await readRecord(cluster.get, inputs);
  if (record === undefined) return;
  // Helm sets only what the chart declares, which need not include the number of replicas.
  const vars = { release, namespace, holder: "upgrade" };
  await session.run(cluster.access, { text: upgradeScript("resume_release"), vars });

  const apps = upgrade.webApps.filter((app) => record.answered.includes(urlOf(app)));
  const responses = await awaitWebApps(cluster, upgrade.workers, namespace, apps);
  const failing = responses.filter((one) => !isAnswer(one));
  if (failing.length === 0) return removeRecord(cluster, inputs);

  const pods = await podsOfRelease(cluster, inputs);
  const changes = describeVersions(record.from, versions);
  const which = changes.length === 0 ? "" : ` (${changes.join(", ")})`;
  throw new Error(
    [
      `the upgrade of ${release}${which} has failed: ${failing.map(describeResponse).join(", and ")} after ` +
        `${answerSeconds} s, although it answered before.`,
      ...(await lastLogLines(cluster, namespace, pods, inputs.secrets)),
      `If it only needs more time, run \`pulumi up\` again. ${rollbackAdvice(release, upgrade)}`,
    ].join("\n"),
  );
}
