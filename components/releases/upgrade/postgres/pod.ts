import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { applyAll } from "#components/kubernetes/live/api/api";
import type { SshApi } from "#components/kubernetes/live/api/ssh";
import { poll } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { renderVars } from "#provider/ssh/script";
import { rows } from "#provider/text";
import { type Pod, troubleOf } from "#components/kubernetes/live/pods/pod";
import { nodeConstants } from "#components/kubernetes/live/shell";
import type { Named } from "#components/data/lifecycle/steps";
import { listAt } from "../../charts/objects";
import { filled, literally, type Values } from "../../render/values";
import { pullSecretOf } from "../../secrets/secrets";
import type { Database } from "./plan";

export const convertScript = shellScripts(__dirname, "convert.sh");
export const hostScript = shellScripts(__dirname, "host.sh", nodeConstants);

/** croft_lifecycle/scaling.py deletes such a pod before it starts the release. */
const label = "croft.internal/conversion-of";
/** A drill may have to pull both images. */
const startSeconds = 900;

/** Functions of convert.sh that run together on a database's volume. */
export interface Task {
  readonly database: Database;
  /** The image of each. The task is done when the last has ended. */
  readonly images: Readonly<Record<string, string>>;
  readonly vars: Readonly<Record<string, string>>;
  /**
   * The user and group of the data, for a task that starts servers.
   * @default absent: it runs as the container does
   */
  readonly owner?: readonly number[];
  /**
   * Whether it opens the database's files, so that the database's own pod must not start meanwhile.
   * @default false
   */
  readonly isExclusive?: boolean;
}

const containerOf = (name: string) => name.replace("_", "-");

/** flannel's image is on every node, and has `ip`. */
async function networkImage(api: KubernetesApi): Promise<string> {
  const path = "/apis/apps/v1/namespaces/kube-flannel/daemonsets/kube-flannel";
  const [container] = listAt(await api.get(path), "spec.template.spec.containers");
  if (container === undefined)
    throw new Error("the cluster lacks the DaemonSet kube-flannel; run `npx croft up`");
  return String(container["image"]);
}

/**
 * The servers load the database's libraries and replay its dump, and need only Unix sockets. No
 * later container can undo this.
 */
const disconnection = (image: string): Values => ({
  name: "disconnect",
  image,
  command: ["ip", "link", "set", "eth0", "down"],
  resources: { requests: { memory: "16Mi" } },
  securityContext: { runAsUser: 0, capabilities: { drop: ["ALL"], add: ["NET_ADMIN"] } },
});

const unprivileged = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };

function renderPod({ release, namespace }: Named, task: Task, imageWithIp: string) {
  const { database, images, vars, owner, isExclusive } = task;
  const { pod, volume, securityContext } = database;
  const [runAsUser, runAsGroup] = owner ?? [
    securityContext["runAsUser"],
    securityContext["runAsGroup"],
  ];
  // initdb needs a name for its user.
  const files = {
    empty: "",
    hba: "local all all trust\n",
    passwd: `postgres:x:${owner?.join(":")}::/work:/bin/sh\n`,
  };
  const claims = isExclusive ? ((pod["ownClaims"] ?? []) as string[]) : [];
  // The scheduler holds back the database's own pod while another has these.
  const writer = Object.fromEntries(
    claims.map((claim) => [`volume.croft.internal/${claim}`, "writer"]),
  );
  const containers = Object.entries(images).map(([name, image]): Values => ({
    name: containerOf(name),
    image,
    command: ["sh", "-c", literally(renderVars({ text: "", vars }) + convertScript(name))],
    resources: { requests: { memory: "16Mi" } },
    ...(owner && { securityContext: unprivileged }),
    volumeMounts: [
      ...["volume", "work", "croft"].map((name) => ({ name: name, mountPath: `/${name}` })),
      ...(owner ? [{ name: "croft", mountPath: "/etc/passwd", subPath: "passwd" }] : []),
    ],
  }));
  const items = Object.keys(files).map((path) => ({
    path,
    fieldRef: { fieldPath: `metadata.annotations['${path}']` },
  }));
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: `convert--${release}`,
      namespace,
      labels: { [label]: release, ...writer },
      annotations: files,
    },
    spec: {
      restartPolicy: "Never",
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      terminationGracePeriodSeconds: 10,
      securityContext: { runAsUser, runAsGroup, seccompProfile: { type: "RuntimeDefault" } },
      ...filled({
        nodeSelector: filled({
          "kubernetes.io/hostname": pod["host"],
          "kubernetes.io/arch": pod["architecture"],
        }),
        tolerations: pod["tolerations"],
        imagePullSecrets: pod["private"] === true && [{ name: pullSecretOf(release) }],
      }),
      initContainers: [disconnection(imageWithIp)],
      containers,
      volumes: [
        { name: "volume", ...volume },
        { name: "work", emptyDir: { medium: "Memory" } },
        { name: "croft", downwardAPI: { items } },
      ],
    },
  };
}

/** Returns when no pod of a conversion is left. */
export async function removeConversions(api: SshApi, { release, namespace }: Named) {
  const selector = `${label}=${release}`;
  const pods = await api.list(
    `/api/v1/namespaces/${namespace}/pods?labelSelector=${encodeURIComponent(selector)}`,
  );
  if (pods.length > 0)
    await api.session.run(api.access, {
      text: hostScript("remove_pods"),
      vars: { namespace, selector },
    });
}

/** The lines of a script's output that begin with this word, without it. */
export const linesOf = (word: string, output: string) =>
  rows(output).flatMap((line) => (line.startsWith(`${word} `) ? line.slice(word.length + 1) : []));

/**
 * Runs a task in a pod, and removes that. @returns the output of its last function @throws Error
 * with the cause
 */
export async function runTask(
  cluster: SshApi,
  named: Named,
  task: Task,
  onStep: (text: string) => void,
): Promise<string> {
  const manifest = renderPod(named, task, await networkImage(cluster));
  const path = `/api/v1/namespaces/${named.namespace}/pods/${manifest.metadata.name}`;
  const main = containerOf(Object.keys(task.images).at(-1)!);
  const logOf = async (container: string) =>
    (await cluster.text(`${path}/log?container=${container}`)) ?? "";
  const begun = Date.now();
  let [polls, shown] = [0, ""];
  const findEnded = async () => {
    const pod = await cluster.get<Pod>(path);
    if (pod === undefined || pod.metadata.deletionTimestamp) throw new Error("its pod was deleted");
    const { phase, message, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
    if (phase === "Failed" && message) throw new Error(message);
    if (phase === "Pending" && Date.now() > begun + startSeconds * 1000)
      throw new Error(troubleOf(pod));
    const step =
      phase === "Running" && ++polls % 5 === 0 && linesOf("step", await logOf(main)).at(-1);
    if (step && step !== shown) onStep((shown = step));
    return [...initContainerStatuses, ...containerStatuses].find(({ name, state }) =>
      name === main ? state.terminated : state.terminated?.exitCode,
    );
  };
  await applyAll(cluster, [manifest]);
  try {
    const { name, state } = (await poll(cluster.session, Infinity, findEnded))!;
    const [output, { exitCode }] = [await logOf(name), state.terminated!];
    if (exitCode === 0) return output;
    throw new Error(
      linesOf("error", output)[0] ??
        `${name} exited with ${exitCode}: ${rows(output).slice(-4).join("; ")}`,
    );
  } finally {
    await removeConversions(cluster, named);
  }
}
