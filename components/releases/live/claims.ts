import type { Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { core, FromApi, Metadata } from "../../kubernetes/live/api/types";
import { provisionerName } from "../../kubernetes/provisioner-name";

type PersistentVolume = FromApi<core.v1.PersistentVolume, "metadata" | "spec">;

interface MountingPod {
  readonly metadata: Metadata;
  readonly spec: FromApi<core.v1.PodSpec, "terminationGracePeriodSeconds">;
}

/**
 * Lets the deletion of a claim finish, so that it can be created again. Kubernetes keeps it for as
 * long as a pod uses it. Only Croft's provisioner is known to keep the data, so the pods of other
 * claims are left alone.
 * @throws Error at the timeout
 */
export async function finishDeletion(
  session: Session,
  api: KubernetesApi,
  namespace: string,
  claim: string,
): Promise<void> {
  const hasVolume = async () =>
    (await api.list<PersistentVolume>("/api/v1/persistentvolumes")).some(
      ({ metadata, spec: { claimRef, persistentVolumeReclaimPolicy } }) =>
        metadata.annotations?.["pv.kubernetes.io/provisioned-by"] === provisionerName &&
        persistentVolumeReclaimPolicy === "Delete" &&
        claimRef?.namespace === namespace &&
        claimRef.name === claim,
    );
  if (!(await hasVolume())) return;
  const seconds = await deleteUsers(api, namespace, claim);
  // The old volume goes first, or the provisioner would mark the folder as unused after the new
  // claim has adopted it.
  session.progress(`waiting for the deleted claim ${claim} to be gone; its data stay`);
  if (!(await pollUntil(session, seconds, async () => !(await hasVolume()))))
    throw new Error(
      `waited ${seconds} s for the PersistentVolume of the deleted claim ${namespace}/${claim} to be gone; \`npx croft kubectl -- describe pv\` says why`,
    );
}

/**
 * Deletes the pods that keep a deleted claim from going. @returns the seconds that it may take now
 */
export async function deleteUsers(
  api: KubernetesApi,
  namespace: string,
  claim: string,
): Promise<number> {
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const users = (await api.list<MountingPod>(pods)).filter(
    ({ spec }) =>
      spec.nodeName &&
      spec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === claim),
  );
  const bare = users.find(({ metadata }) => !metadata.ownerReferences?.length)?.metadata.name;
  if (bare !== undefined)
    throw new Error(
      `the deleted claim ${namespace}/${claim} cannot be recreated while the pod ${bare} uses it; run \`npx croft kubectl -- -n ${namespace} delete pod ${bare}\`, and this again`,
    );
  for (const { metadata } of users) await api.delete(`${pods}/${metadata.name}`);
  return 180 + Math.max(0, ...users.map(({ spec }) => spec.terminationGracePeriodSeconds));
}
