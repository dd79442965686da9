/** What the preview says about a chart that is new or has changed. */
import { isDeepStrictEqual } from "node:util";
import { withApi } from "#components/kubernetes/live/api/https";
import { containsUnknown, isUnknown, UNKNOWN } from "#provider/grpc/sentinels";
import type { Inspection } from "#provider/kind";
import {
  type KubernetesApi,
  RefusedError,
  SilentApiError,
} from "#components/kubernetes/live/api/api";
import { annotationsOf, type Fields } from "#components/kubernetes/live/api/fields";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { provisionerName } from "#components/kubernetes/provisioner-name";
import {
  changesImages,
  dataWarnings,
  describeObjectChanges,
  mergePatch,
  type ObjectChange,
  postgresWarnings,
  replacedWorkloads,
} from "../../charts/changes";
import { isController } from "../../charts/containers";
import { helmBinary } from "../../charts/helm";
import { describeMissingKind, isDefinedInRun } from "../../charts/kinds";
import { isCustomResource, isPreUpgradeHook, nameOf } from "../../charts/objects";
import { hasEdits } from "../../charts/post-render";
import { describeRestart } from "../../charts/restarts";
import { describeFailure } from "../../charts/validate";
import { quotable } from "../../kinds/release-objects/applying";
import type { Released } from "../manifest";
import type { ReleaseObjectsInputs } from "../../kinds/release-objects/resource";
import { Resources, within } from "../../kinds/release-objects/resources";
import type { ReleaseInspection } from "../../upgrade/inspect";
import { differingKeys, leavesOf, sameVersions } from "../../upgrade/versions";
import { hasClaims, versionsIn } from "../../upgrade/record";
import { compareNext } from "./next-revision";
import { type DeclaredChart, masked, RenderError, renderNext } from "./render";

type Declared = ReleaseObjectsInputs & DeclaredChart;

/** The program has already warned of a workstation without Helm. */
const canRender = ({ values, chart }: Declared) =>
  !containsUnknown([values, chart]) && helmBinary() !== undefined;

/** @returns the fallback if the API does not answer, which the release's comparison reports */
async function ask<T>(
  { kubeconfig }: Declared,
  question: (api: KubernetesApi) => Promise<T>,
  fallback: T,
): Promise<T> {
  try {
    return await withApi(kubeconfig, question);
  } catch (error) {
    if (error instanceof SilentApiError || error instanceof RefusedError) return fallback;
    throw error;
  }
}

function asRefusal(error: unknown): string[] {
  if (error instanceof RenderError) return [describeFailure(error.message)];
  throw error;
}

/** Why a release that is not in the state cannot be installed. Its cluster may not exist yet. */
export async function installationRefusals(declared: Declared): Promise<string[]> {
  if (!canRender(declared)) return [];
  const answers =
    !isUnknown(declared.kubeconfig) && (await ask(declared, (api) => api.get("/api"), false));
  const reachable = answers ? declared : { ...declared, kubeconfig: UNKNOWN as string };
  return renderNext(reachable, false).then(
    ({ objects }) =>
      answers
        ? ask(declared, (api) => missingKinds(new Resources(api), objects, declared), [])
        : missingKinds(undefined, objects, declared),
    asRefusal,
  );
}

/** One refusal for each kind. @param resources undefined for a cluster that does not exist yet */
async function missingKinds(
  resources: Resources | undefined,
  objects: readonly Released[],
  { namespace, chart }: Declared,
): Promise<string[]> {
  const examples = new Map(
    objects.map((object) => [`${object.apiVersion}/${object.kind}`, object]),
  );
  const refusals = [...examples.values()].map(async (object) => {
    if (isCustomResource(object) && isDefinedInRun(object, chart.definedKinds)) return [];
    const isKnown = resources
      ? (await resources.placeOf(object, namespace)) !== undefined
      : !isCustomResource(object);
    return isKnown ? [] : [masked(describeMissingKind(object), chart)];
  });
  return (await Promise.all(refusals)).flat();
}

function isChanged(
  newest: StoredRelease,
  former: ReleaseObjectsInputs,
  { values, versions, chart }: Declared,
): boolean {
  return (
    !sameVersions(versionsIn(newest), versions) ||
    differingKeys(leavesOf(newest.config, ""), leavesOf(values, "")).length > 0 ||
    !isDeepStrictEqual(former.values, values) ||
    (former.chart ? !isDeepStrictEqual(former.chart.edits, chart.edits) : hasEdits(chart.edits))
  );
}

/**
 * An unchanged chart costs neither a rendering nor a request. @param former the inputs in the state
 */
export async function inspectChart(
  newest: StoredRelease,
  former: ReleaseObjectsInputs,
  given: Declared,
): Promise<ReleaseInspection[]> {
  // The new one is unknown while its certificate is being renewed.
  const declared = { ...given, kubeconfig: former.kubeconfig };
  const { created, mounted } = declared.chart.covered;
  // Before this input existed, a backup had only the claims that the release created.
  const known = former.chart ? Object.values(former.chart.covered).flat() : created;
  const claims = [...created, ...mounted].filter((claim) => !known.includes(claim));
  const questions: ((api: KubernetesApi) => Promise<ReleaseInspection>)[] = [
    ...claims.map((claim) => (api: KubernetesApi) => inspectCoverage(api, declared, claim)),
    ...(isChanged(newest, former, declared) && canRender(declared)
      ? [(api: KubernetesApi) => inspectRevision(api, newest, declared)]
      : []),
  ];
  const isUnrendered = isChanged(newest, former, declared) && !canRender(declared);
  const inspections = questions.map((question) =>
    ask(declared, question, { details: [], replaced: "all" }).catch((error: unknown) => ({
      details: [],
      refusals: asRefusal(error),
    })),
  );
  return [
    ...(await Promise.all(inspections)),
    { details: [], replaced: isUnrendered ? "all" : [] },
  ];
}

async function inspectCoverage(
  api: KubernetesApi,
  { release, namespace }: Declared,
  claim: string,
): Promise<Inspection> {
  const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${encodeURIComponent(claim)}`;
  const live = await api.get<Fields>(path);
  return live === undefined ||
    annotationsOf(live)["volume.kubernetes.io/storage-provisioner"] === provisionerName
    ? { details: [`${release}: its backups now cover the claim ${claim}`] }
    : {
        details: [],
        warnings: [
          `releases.${release}: no backup covers the claim ${claim}, which is not of Croft's StorageClass`,
        ],
      };
}

async function inspectRevision(
  api: KubernetesApi,
  newest: StoredRelease,
  declared: Declared,
): Promise<ReleaseInspection> {
  const { release, chart, versions } = declared;
  const next = await compareNext(api, newest, declared);
  const { base, olds, changes, objects, hooks, doubt, recreated, restarted } = next;
  const resources = new Resources(api);
  const refused = (
    await Promise.all(changes.map((change) => apiRefusal(api, resources, change, declared)))
  ).flat();
  // Such a hook may delete what cannot be changed in place.
  const mayPass = hooks.some(isPreUpgradeHook);
  const isUnnoticedUpgrade =
    sameVersions(versionsIn(base), versions) &&
    sameVersions(versionsIn(newest), versions) &&
    changesImages(changes) &&
    hasClaims(base);
  const warnings = [
    ...postgresWarnings(changes),
    ...dataWarnings(changes, olds, chart.generated),
    ...(isUnnoticedUpgrade
      ? [
          "its images change or are pinned, but its versions stay the same, so no backup is made first.",
        ]
      : []),
    ...(doubt === undefined ? [] : [`Helm would refuse this at present: ${doubt}`]),
    ...(mayPass ? refused : []),
  ];
  const details = [
    ...describeObjectChanges(changes),
    ...recreated.map(({ object }) =>
      object.kind === "Job"
        ? `${nameOf(object)} is recreated, and runs again`
        : `${nameOf(object)} cannot be changed in place, so it is stopped and recreated; its claims stay`,
    ),
    ...restarted.map(({ object }) => describeRestart(object)),
  ];
  return {
    details: details.map((line) => `${release}: ${masked(line, chart)}`),
    warnings: warnings.map((text) => `releases.${release}: ${text}`),
    refusals: [...(await missingKinds(resources, objects, declared)), ...(mayPass ? [] : refused)],
    replaced: [
      ...replacedWorkloads(changes),
      ...[...recreated, ...restarted].map(({ object }) => object.metadata.name),
    ],
  };
}

/**
 * Tries a change in a dry run. Custom resources are left out, since their CRD may change in the
 * same run. A workload only has to be valid as a new one, since it can be recreated.
 */
async function apiRefusal(
  api: KubernetesApi,
  resources: Resources,
  { old, next }: ObjectChange,
  { namespace, chart }: Declared,
): Promise<string[]> {
  const place = next && !isCustomResource(next) && (await resources.placeOf(next, namespace));
  if (!place) return [];
  const object = within(next, place);
  try {
    await api.request(
      old === undefined || isController(next) || next.kind === "Job"
        ? {
            method: "POST",
            path: place.path.replace(/\/[^/]+$/, "?dryRun=All"),
            type: "application/json",
            body: object,
          }
        : {
            method: "PATCH",
            path: `${place.path}?dryRun=All`,
            type: "application/merge-patch+json",
            body: mergePatch(within(old, place), object),
          },
    );
    return [];
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    const isAboutClaim = old !== undefined && next.kind === "PersistentVolumeClaim";
    // Another release may give up a port, and a webhook may refuse only the dry run.
    if (
      ![400, 422, ...(isAboutClaim ? [403] : [])].includes(error.status) ||
      /already allocated|webhook/.test(error.message)
    )
      return [];
    // The API quotes whole objects, in which a secret may be encoded in any way.
    const reason = masked(
      quotable(next, error)
        .replace(/Invalid value: ["{].*["}]: /, "")
        .split("\n")[0]!,
      chart,
    );
    const advice = isAboutClaim
      ? "Keep the former value. A claim need not grow, since Croft's StorageClass enforces no size."
      : "Correct its values.";
    return [`the API refuses ${nameOf(next)}: ${reason}\n${advice}`];
  }
}
