import { provisionerName } from "../../kubernetes/provisioner-name";
import { shellFile } from "#provider/shell-file";
import { sharingLine } from "./live/own-disk";
import type { VolumesPlan } from "./plan";

/** Name of the provisioner's objects. */
export const provisioner = "croft-volumes";

/** Resources of every pod in this file. Without a request, each would reserve its whole limit. */
const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "128Mi" } };

/** The notice that every run prints about volumes on the disk of a site's only node. */
export function renderNotice(node: string, directory: string): string {
  return (
    `volumes are folders in ${directory} on the disk of ${node}, and stay there after \`pulumi destroy\`. A second node ` +
    `needs \`${sharingLine(node)}\`, which shares them where they are; other shared files are refused until you have ` +
    "moved the data (docs/guides/volumes.md#moving-shared-volumes)"
  );
}

/**
 * The provisioner's configuration. Its scripts run in a pod of their own, on any node.
 *
 * @param image full reference of an image with a shell that every node has
 * @see github.com/rancher/local-path-provisioner, README.md, "Configuration"
 */
export function renderConfiguration({ directory, erase, local }: VolumesPlan, image: string) {
  // The provisioner reads the scripts' output from the container of this name.
  const containers = [{ name: "helper-pod", image, resources }];
  const helper = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "volume" },
    spec: { automountServiceAccountToken: false, containers },
  };
  return {
    "config.json": JSON.stringify({ nodePathMap: [], sharedFileSystemPath: directory }),
    "helperPod.yaml": JSON.stringify(helper),
    setup:
      (local ? shellFile(__dirname, "refuse-local.sh", { LOCAL_CLAIMS: local }) : "") +
      shellFile(__dirname, "setup.sh"),
    // In the script itself, since the provisioner would pass on a variable of the helper pod's only
    // half a minute later.
    teardown: `erase='${erase.join(" ")}'\n${shellFile(__dirname, "teardown.sh")}`,
  };
}

/** @param image full reference, with its digest */
export function renderProvisioner({ directory }: VolumesPlan, image: string) {
  const labels = { "app.kubernetes.io/name": provisioner };
  const port = 8080;
  const away = (key: string) => ({
    key: `node.kubernetes.io/${key}`,
    operator: "Exists",
    effect: "NoExecute",
    // Instead of five minutes, in which no claim would get a volume.
    tolerationSeconds: 30,
  });
  return {
    replicas: 1,
    selector: { matchLabels: labels },
    // Two at once would provision the same volumes.
    strategy: { type: "Recreate" },
    template: {
      // Forces a restart: a running provisioner would keep creating volumes in the former directory
      // for a minute.
      metadata: { labels, annotations: { "croft.internal/directory": directory } },
      spec: {
        securityContext: {
          runAsNonRoot: true,
          runAsUser: 65532,
          runAsGroup: 65532,
          seccompProfile: { type: "RuntimeDefault" },
        },
        priorityClassName: "system-cluster-critical",
        tolerations: [away("not-ready"), away("unreachable")],
        containers: [
          {
            name: "provisioner",
            image,
            command: [
              "local-path-provisioner",
              "start",
              "--config=/etc/config/config.json",
              `--configmap-name=${provisioner}`,
              `--namespace=${provisioner}`,
              `--provisioner-name=${provisionerName}`,
              "--service-account-name=default",
            ],
            // It reads the helper pod's template again when that has changed.
            env: [{ name: "CONFIG_MOUNT_PATH", value: "/etc/config" }],
            // The check makes five requests to the API server, which take longer than the default
            // timeout on a busy site. Pulumi's plugin would then find the Deployment unready, and
            // plan an update that changes no field.
            readinessProbe: {
              httpGet: { path: "/ready", port },
              periodSeconds: 5,
              timeoutSeconds: 10,
            },
            securityContext: {
              allowPrivilegeEscalation: false,
              readOnlyRootFilesystem: true,
              capabilities: { drop: ["ALL"] },
            },
            resources,
            volumeMounts: [{ name: "configuration", mountPath: "/etc/config" }],
          },
        ],
        volumes: [{ name: "configuration", configMap: { name: provisioner } }],
      },
    },
  };
}

const read = ["get", "list", "watch"];

/** What the provisioner may do in the whole cluster. */
export const clusterRules = [
  { apiGroups: [""], resources: ["nodes", "persistentvolumeclaims"], verbs: read },
  {
    apiGroups: [""],
    resources: ["persistentvolumes"],
    verbs: [...read, "create", "patch", "update", "delete"],
  },
  { apiGroups: [""], resources: ["events"], verbs: ["create", "patch"] },
  { apiGroups: ["storage.k8s.io"], resources: ["storageclasses"], verbs: read },
];

/** What it may do in its own namespace, where the helper pods run. */
export const ownRules = [
  { apiGroups: [""], resources: ["configmaps", "pods/log"], verbs: read },
  { apiGroups: [""], resources: ["pods"], verbs: [...read, "create", "delete"] },
];

export function renderClass({ className }: VolumesPlan) {
  return {
    metadata: {
      name: className,
      annotations: { "storageclass.kubernetes.io/is-default-class": "true" },
    },
    provisioner: provisionerName,
    // A claim that is recreated, after a release was reinstalled or the cluster rebuilt, finds its
    // data by this path.
    parameters: { pathPattern: "{{ .PVC.Namespace }}/{{ .PVC.Name }}/data" },
    // Every node has the filesystem, so there is no pod to wait for. Helm waits for claims that no
    // pod uses yet.
    volumeBindingMode: "Immediate",
    // Deletes only the PersistentVolume object: the teardown script keeps the data.
    reclaimPolicy: "Delete",
  };
}

/**
 * The Job that erases the leftover data of the claims listed in `erase`.
 * @param image as for the configuration
 */
export function renderErasure({ directory, erase }: VolumesPlan, image: string) {
  const name = "volumes";
  return {
    backoffLimit: 2,
    template: {
      spec: {
        restartPolicy: "Never",
        automountServiceAccountToken: false,
        containers: [
          {
            name: "erase",
            image,
            command: ["/bin/sh", "-c", shellFile(__dirname, "erase.sh")],
            env: [
              { name: "directory", value: directory },
              { name: "erase", value: erase.join(" ") },
            ],
            resources,
            volumeMounts: [{ name, mountPath: directory }],
          },
        ],
        volumes: [{ name, hostPath: { path: directory, type: "DirectoryOrCreate" } }],
      },
    },
  };
}
