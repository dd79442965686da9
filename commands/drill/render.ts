import { join } from "node:path";
import { fieldsOf, without } from "../../components/kubernetes/live/api/fields";
import { podLabels } from "../../components/releases/containers/containers";
import { filled, literally, type Values } from "../../components/releases/render/values";
import { pullSecretOf, withSecrets } from "../../components/releases/secrets/secrets";
import { containersIn } from "../../components/releases/upgrade/versions";
import { packageRoot } from "../../inventory/project";
import { sortedEntries } from "../../inventory/sorted-entries";
import { shellFile } from "../../provider/shell-file";

/** Marks a scratch namespace, so that no other is ever deleted. Its value is the release's name. */
export const drillLabel = "croft.internal/drill";
/** The addresses of all pods of the copy, for isolate.sh. */
export const peersAnnotation = "croft.internal/peers";

/** The pods of a drill that was killed end by themselves. */
const lifetimeSeconds = 3 * 60 * 60;

/** What the objects of a copy are made from. */
export interface Copy {
  readonly release: string;
  readonly namespace: string;
  /** Of charts/programs. */
  readonly values: Values;
  /** By the names that the values refer to. */
  readonly secrets: Readonly<Record<string, string>>;
  /** The `data` of the original's image pull secret, if it has one. */
  readonly logins: Values | undefined;
  /** An image with a shell and iptables that every node has. */
  readonly shell: string;
  /** The folders with the restored data. */
  readonly folders: readonly string[];
}

/**
 * What charts/programs would make of the values, but with bare pods, which keep their addresses,
 * and with headless Services, so that these addresses are all that a pod needs to reach. Neither
 * workstations nor hosts have Helm.
 */
export function renderCopy(copy: Copy): object[] {
  const { release, namespace, values, secrets, logins } = copy;
  const object = (kind: string, name: string, fields: object) => ({
    ...{ apiVersion: "v1", kind, metadata: { name, namespace } },
    ...fields,
  });
  const dataOf = (texts: unknown) =>
    sortedEntries(fieldsOf(texts)).map(([key, text]) => [
      key,
      Buffer.from(withSecrets(String(text), secrets)).toString("base64"),
    ]);
  const pullSecret = { type: "kubernetes.io/dockerconfigjson", data: logins };
  return [
    {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: namespace, labels: { [drillLabel]: release } },
    },
    // The API refuses pods until a controller has created it.
    object("ServiceAccount", "default", {}),
    ...sortedEntries(fieldsOf(values["texts"])).map(([name, texts]) =>
      object("Secret", name, { data: Object.fromEntries(dataOf(texts)) }),
    ),
    ...(logins ? [object("Secret", pullSecretOf(release), pullSecret)] : []),
    ...containersIn(values).map(({ name, pod }) => {
      // A name that is asked for too early would be cached as missing.
      const spec = { clusterIP: "None", publishNotReadyAddresses: true };
      return object("Service", name, { spec: { ...spec, selector: podLabels(release, { pod }) } });
    }),
    ...sortedEntries(fieldsOf(values["pods"])).map(([pod, its]) =>
      object("Pod", pod, {
        metadata: { name: pod, namespace, labels: podLabels(release, { pod }) },
        spec: renderPod(pod, fieldsOf(its), copy),
      }),
    ),
  ];
}

function renderPod(name: string, pod: Values, { release, shell, folders }: Copy): Values {
  const { host, architecture, hostname, hostnameOverride, tolerations } = pod;
  const programs = fieldsOf(pod["programs"]);
  const containers = (names: unknown) =>
    (names as string[]).map((name) => renderContainer(name, fieldsOf(programs[name])));
  const volumes = sortedEntries(fieldsOf(pod["volumes"])).map(([name, source]) => {
    const { path } = fieldsOf(fieldsOf(source)["hostPath"]);
    // In an empty folder, a database would start afresh and pass.
    const isCopy = folders.includes(String(path));
    return { name, ...(isCopy ? { hostPath: { path, type: "Directory" } } : fieldsOf(source)) };
  });
  const fieldRef = { fieldPath: `metadata.annotations['${peersAnnotation}']` };
  return {
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    activeDeadlineSeconds: lifetimeSeconds,
    terminationGracePeriodSeconds: 1,
    securityContext: { seccompProfile: { type: "RuntimeDefault" } },
    ...filled({
      nodeSelector: host
        ? { "kubernetes.io/hostname": host }
        : filled({ "kubernetes.io/arch": architecture }),
      hostname,
      hostnameOverride,
      tolerations,
      imagePullSecrets: pod["private"] === true && [{ name: pullSecretOf(release) }],
    }),
    initContainers: [
      ownContainer(
        "isolate--pod",
        ["/bin/sh", "-c", literally(shellFile(__dirname, "isolate.sh"))],
        {
          image: shell,
          securityContext: { capabilities: { add: ["NET_ADMIN", "NET_RAW"] } },
          volumeMounts: [{ name: "drill", mountPath: "/drill" }],
        },
      ),
      ...preparations(pod),
      ...containers(pod["init"] ?? []),
    ],
    containers: containers(pod["main"] ?? [name]),
    volumes: [{ name: "drill", downwardAPI: { items: [{ path: "peers", fieldRef }] } }, ...volumes],
  };
}

function ownContainer(name: string, command: readonly string[], fields: unknown): Values {
  const resources = { requests: { memory: "16Mi" }, limits: { memory: "64Mi" } };
  return { name, command, resources, ...fieldsOf(fields) };
}

/** The chart's own init containers. */
function preparations({ mountWait, preparation, sysctls }: Values): Values[] {
  const run = (file: string, name: string) => [
    ...["/bin/sh", "-c"],
    shellFile(join(packageRoot(), "charts", "programs"), file),
    name,
  ];
  const privileged = { securityContext: { privileged: true }, ...fieldsOf(sysctls) };
  return [
    mountWait &&
      ownContainer(
        "wait--mounts",
        ["chroot", "/host", ...run("wait-for-mounts.sh", "wait")],
        mountWait,
      ),
    preparation && ownContainer("prepare--volumes", run("prepare.sh", "prepare"), preparation),
    sysctls && ownContainer("set--sysctls", run("set-sysctls.sh", "set-sysctls"), privileged),
  ].filter(Boolean) as Values[];
}

function renderContainer(name: string, fields: Values): Values {
  const { memory, cpu, environment, volumeMounts = [] } = fields;
  return filled({
    name,
    resources: filled({
      // Not its `memoryRequest`: the copy has to fit on the node beside the original.
      requests: filled({ memory: "16Mi", cpu: cpu && "10m" }),
      limits: filled({ memory, cpu }),
    }),
    env: sortedEntries(fieldsOf(environment)).map(([name, value]) => ({
      name,
      ...(value ? { value } : {}),
    })),
    ...without(fields, "memory", "memoryRequest", "cpu", "environment", "ports"),
    // Otherwise a filesystem that is mounted below a read-only `path` would be writable.
    volumeMounts: (volumeMounts as Values[]).map((mount) =>
      mount["readOnly"] && !mount["subPath"]
        ? { ...without(mount, "mountPropagation"), recursiveReadOnly: "Enabled" }
        : mount,
    ),
  });
}
