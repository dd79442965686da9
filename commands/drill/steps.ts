import { backupConstants } from "../../components/data/backups/live/places";
import { runStep } from "../../components/data/lifecycle/steps";
import type { KubernetesApi } from "../../components/kubernetes/live/api/api";
import type { SshApi } from "../../components/kubernetes/live/api/ssh";
import { type Pod, troubleOf } from "../../components/kubernetes/live/pods/pod";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import { quotableLines } from "../../components/releases/diagnosis/logs";
import type { Released } from "../../components/releases/live/manifest";
import { reasonsNotReady } from "../../components/releases/readiness/await-ready";
import {
  awaitWebApps,
  describeResponse,
  isAnswer,
} from "../../components/releases/readiness/web-apps";
import type { Release } from "../../components/releases/schema";
import { backendsOf } from "../../components/releases/upgrade/plan";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { pollUntil } from "../../provider/poll";
import { shellScripts } from "../../provider/shell-file";
import type { SiteContext } from "../site";
import { drillLabel, peersAnnotation } from "./render";

export const drillScript = shellScripts(__dirname, "drill.sh", {
  ...nodeConstants,
  ...backupConstants,
  DRILL_LABEL: drillLabel,
  PEERS_ANNOTATION: peersAnnotation,
});

type CopyPod = Pod & { readonly status?: { readonly podIPs?: readonly { readonly ip: string }[] } };

export const podsOf = (api: KubernetesApi, { namespace }: Release) =>
  api.list<CopyPod>(`/api/v1/namespaces/${namespace}/pods`);

/** For the pods to get their addresses. Their readiness has the `timeout` of the release. */
const readySeconds = 300;
const describePods = (pods: readonly Pod[]) =>
  pods.map((pod) => `pod ${pod.metadata.name}: ${troubleOf(pod)}`).join("; ");

/**
 * Tells the firewalls of the pods about each other, which lets their containers start.
 * @returns why that has failed, like the steps below
 */
export async function connectPods(cluster: SshApi, copy: Release): Promise<string | undefined> {
  const { session, access } = cluster;
  let pods: readonly CopyPod[] = [];
  const withoutAddress = () => pods.filter(({ status }) => !status?.podIPs?.length);
  const check = async () => {
    pods = await podsOf(cluster, copy);
    return withoutAddress().length === 0;
  };
  if (!(await pollUntil(session, readySeconds, check, 2)))
    return `the copy does not start: ${describePods(withoutAddress())}`;
  const peers = pods.flatMap(({ status }) => status!.podIPs!.map(({ ip }) => ip)).join(" ");
  const vars = { namespace: copy.namespace, peers };
  await session.run(access, { text: drillScript("annotate_pods"), vars });
  return undefined;
}

/** @param secrets are masked */
export async function awaitPods(
  cluster: SshApi,
  copy: Release,
  pods: readonly object[],
  secrets: readonly string[],
  { site, say }: SiteContext,
) {
  const objects = pods as readonly Released[];
  const [reason] = await reasonsNotReady(cluster, site, copy, { objects, secrets });
  if (reason === undefined) say("  All pods are ready.");
  return reason && `the copy of ${reason}`;
}

export async function askCopy(cluster: SshApi, copy: Release, { site, say }: SiteContext) {
  if (copy.pages.length > 0) say("Asking the copy's web app.");
  const workers = withRole(site, "worker").map(accessOf);
  const responses = await awaitWebApps(
    cluster.session,
    cluster,
    workers,
    copy.namespace,
    backendsOf(site, copy),
  );
  for (const response of responses.filter(isAnswer))
    say(`  The copy of ${describeResponse(response)}.`);
  const failing = responses.filter((response) => !isAnswer(response)).map(describeResponse);
  return failing.length === 0 ? undefined : `the copy of ${failing.join(", and ")}`;
}

/** @param secrets are masked */
export async function runChecks(
  { session, access }: SshApi,
  { name, namespace, programs }: Release,
  secrets: readonly string[],
  { site, say }: SiteContext,
): Promise<string | undefined> {
  const { check: checks = {} } =
    site.backups?.releases?.find((backup) => backup.name === name) ?? {};
  for (const [container, check] of Object.entries(checks)) {
    const pod = programs!.find((candidate) => candidate.name === container)?.pod;
    if (pod === undefined) continue;
    say(`Running \`check\` in ${container}.`);
    const given = { pod, container, script: check };
    const stderr = await runStep(session, access, {
      step: "run_in_container",
      release: name,
      namespace,
      arguments: given,
    });
    if (stderr !== null)
      return `\`check\` has failed in ${container}: ${quotableLines(stderr, secrets).slice(-3).join(" ")}`;
  }
  return undefined;
}
