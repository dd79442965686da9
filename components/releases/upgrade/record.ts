import { command } from "#inventory/suggest";
import { applyAll, type KubernetesApi } from "../../kubernetes/live/api/api";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import type { SshApi } from "../../kubernetes/live/api/ssh";
import type { Metadata } from "../../kubernetes/live/api/types";
import type { Named } from "../../data/lifecycle/steps";
import { localDirectory } from "../../data/volumes/live/local-disk";
import { claimsOf } from "../charts/objects";
import { releasedObjects } from "../live/manifest";
import { heldAnnotation } from "../kinds/release-objects/survey";
import { type Versions, versionsOf } from "./versions";

/**
 * An upgrade or rollback that has begun, and has not been found to work yet. It is a ConfigMap,
 * since the run that began it may be killed, and a command may continue.
 */
export interface UpgradeRecord {
  /** The versions that the data belong to, as long as no new workload has started. */
  readonly from: Versions;
  /** The images of the workloads then, by which that is recognised. */
  readonly images: string;
  /** URLs of the web apps that answered then. */
  readonly answered: readonly string[];
  /** The backup whose data a rollback has put in place. @default absent: it is an upgrade */
  readonly restored?: string;
  /** Helm has begun a revision with other versions. @default absent: no run has seen one */
  readonly attempted?: true;
  /**
   * The conversions of PostgreSQL that are complete, as long as nothing has run since.
   * @default absent: none
   */
  readonly converted?: string | undefined;
}

/** The value of `restored` while a rollback exchanges the data. */
export const halfRestored = "unfinished";

export const unfinishedRollback = (release: string, stack: string) =>
  `an interrupted rollback has left ${release} stopped; finish it first with \`${command("rollback", `${release} --stack ${stack}`)}\`, ` +
  "and the same --at if it had one";

const nameOf = (release: string) => `croft.${release}.upgrade`;

const pathOf = ({ release, namespace }: Named) =>
  `/api/v1/namespaces/${namespace}/configmaps/${nameOf(release)}`;

export async function readRecord(api: KubernetesApi, named: Named) {
  const path = pathOf(named);
  const found = await api.get<{ data?: { record?: string } }>(path);
  const text = found?.data?.record;
  return text === undefined ? undefined : (JSON.parse(text) as UpgradeRecord);
}

export function writeRecord(cluster: SshApi, named: Named, record: UpgradeRecord): Promise<void> {
  const metadata = { name: nameOf(named.release), namespace: named.namespace };
  const data = { record: JSON.stringify(record) };
  return applyAll(cluster, [{ apiVersion: "v1", kind: "ConfigMap", metadata, data }]);
}

export const removeRecord = (api: KubernetesApi, named: Named) => api.delete(pathOf(named));

interface Templated {
  readonly template: { readonly spec: { readonly containers: readonly { image: string }[] } };
}

/** A Deployment, a StatefulSet or a CronJob. */
interface Workload {
  readonly metadata: Metadata<never>;
  readonly spec:
    | (Templated & { readonly replicas?: number })
    | { readonly suspend?: boolean; readonly jobTemplate: { readonly spec: Templated } };
}

const containersOf = ({ spec }: Workload) =>
  ("jobTemplate" in spec ? spec.jobTemplate.spec : spec).template.spec.containers;

const isStopped = ({ spec }: Workload) =>
  "jobTemplate" in spec ? spec.suspend === true : spec.replicas === 0;

/** What the cluster shows of an upgrade. `phaseOf` interprets it. */
export interface Progress {
  readonly record: UpgradeRecord | undefined;
  /** Of its workloads now. */
  readonly images: string;
  /** Whether Croft has stopped it. */
  readonly isHeld: boolean;
  /**
   * Whether the workloads have changed since the record was written, so that the data may be
   * converted.
   */
  readonly hasStarted: boolean;
  /** Whether all of it is stopped, in a way that only a person's next command or run ends. */
  readonly staysStopped: boolean;
}

export async function progressOf(api: KubernetesApi, named: Named): Promise<Progress> {
  const list = (group: string, kind: string) =>
    api.list<Workload>(`/apis/${group}/v1/namespaces/${named.namespace}/${kind}`);
  const [record, ...lists] = await Promise.all([
    readRecord(api, named),
    list("apps", "deployments"),
    list("apps", "statefulsets"),
    list("batch", "cronjobs"),
  ]);
  // An operator may copy the annotations of a custom resource to its own workloads.
  const own = lists
    .flat()
    .filter(
      ({ metadata }) =>
        metadata.annotations?.["meta.helm.sh/release-name"] === named.release &&
        !metadata.ownerReferences?.length,
    );
  const images = own
    .flatMap(containersOf)
    .map(({ image }) => image)
    .sort()
    .join(" ");
  const isHeld = own.some(
    (workload) => isStopped(workload) && heldAnnotation in workload.metadata.annotations!,
  );
  const staysStopped =
    own.every(isStopped) &&
    own.some(({ metadata }) => metadata.annotations![heldAnnotation]?.endsWith("command"));
  return {
    record,
    images,
    isHeld,
    staysStopped,
    hasStarted: record !== undefined && record.images !== images,
  };
}

export const versionsIn = ({ chart, config }: StoredRelease): Versions =>
  versionsOf(chart.metadata, config);

/** Whether a revision has volumes of the kinds that a release's backup copies. */
export function hasClaims({ manifest, name, namespace }: StoredRelease): boolean {
  const { created, mounted } = claimsOf(releasedObjects(manifest, name, namespace));
  return created.length + mounted.length > 0 || manifest.includes(`"${localDirectory}/`);
}
