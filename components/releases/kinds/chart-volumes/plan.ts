import { annotationsOf, type Fields, without } from "#components/kubernetes/live/api/fields";
import type { core, FromApi, Metadata } from "#components/kubernetes/live/api/types";
import { provisionerName } from "#components/kubernetes/provisioner-name";
import { localFolder } from "#components/data/volumes/live/local-disk";
import type { LocalClaim } from "./resource";

/** A PersistentVolume or a claim. */
export type Stored = Fields & {
  readonly metadata: Metadata<"name" | "uid">;
  readonly spec: {
    readonly volumeName?: string;
    readonly claimRef?: FromApi<core.v1.ObjectReference, "namespace" | "name">;
  };
};

/** What the cluster has of one claim. */
export interface Binding {
  readonly claim: Stored | undefined;
  /** Those that are reserved for its name. */
  readonly volumes: readonly Stored[];
}

const prefix = "croft-local.";

/** croft_lifecycle/release.py reads the node from it. */
export const volumeNameOf = (claim: string, host: string) =>
  `${prefix}${host}.${claim.replace("/", ".")}`;

export const isLocal = (volumeName = "") => volumeName.startsWith(prefix);

/** Whether the claim has a volume that Croft has not made, whose data might be deleted with it. */
export function isForeign({ claim }: Binding): boolean {
  const name = claim?.spec.volumeName;
  return (
    name !== undefined &&
    !isLocal(name) &&
    annotationsOf(claim!)["volume.kubernetes.io/storage-provisioner"] !== provisionerName
  );
}

/** Why a claim is not bound to this volume, and will not be; undefined if all is well. */
export function problemOf({ claim, volumes }: Binding, wanted: string): string | undefined {
  const volume = volumes.find(({ metadata }) => metadata.name === wanted);
  if (claim?.metadata.deletionTimestamp) return "is being deleted";
  if ((claim?.spec.volumeName ?? wanted) !== wanted) return "is bound to another volume";
  if (volume === undefined) return "has no PersistentVolume";
  if (volume.metadata.deletionTimestamp) return "its PersistentVolume is being deleted";
  const { uid } = volume.spec.claimRef!;
  return uid && uid !== claim?.metadata.uid
    ? "its PersistentVolume belongs to a deleted claim"
    : undefined;
}

/**
 * A reserved volume is bound whatever class its claim has, and before a provisioner is asked. The
 * type of its path keeps a pod from starting without the data.
 * @see kubernetes.io, "Persistent Volumes", "Reserving a PersistentVolume"
 */
export function renderVolume(claim: string, { host, size, accessModes }: LocalClaim) {
  const [namespace, name] = claim.split("/");
  const matchExpressions = [{ key: "kubernetes.io/hostname", operator: "In", values: [host] }];
  return {
    metadata: { name: volumeNameOf(claim, host) },
    spec: {
      capacity: { storage: size },
      accessModes,
      claimRef: { namespace, name },
      persistentVolumeReclaimPolicy: "Retain",
      hostPath: { path: localFolder(claim), type: "Directory" },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
    },
  };
}

/** A claim as it was before its binding. */
export function unbound(claim: Stored) {
  const { name, labels } = claim.metadata;
  const annotations = Object.entries(annotationsOf(claim)).filter(
    ([key]) => !/^(pv|volume|volume\.beta)\.kubernetes\.io\//.test(key),
  );
  return {
    metadata: { name, labels, annotations: Object.fromEntries(annotations) },
    spec: without(claim.spec, "volumeName"),
  };
}
