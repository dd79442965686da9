import { type HttpsApi, withApi } from "#components/kubernetes/live/api/https";
import { containsUnknown } from "#provider/grpc/sentinels";
import type { Kind, Live, Properties, Reader, Session } from "#provider/kind";
import {
  listRevisions,
  type Revision,
  type StoredRelease,
} from "#components/kubernetes/live/api/helm-records";
import { describeOperation, type Lease } from "#components/data/lifecycle/lease";
import { defaultNamespaceRefusal } from "#components/migrations/default-namespace";
import { takenOverAs } from "#components/migrations/helm-wait";
import { asActivity } from "../../install/activity";
import { installationRefusals } from "../../live/chart/preview";
import { recreateSecrets } from "../../live/chart/reinstall";
import { awaitRemoval } from "../../live/chart/removal";
import { markUsersOfOwnSecret } from "../../live/chart/restart";
import { missingPaths } from "../../live/missing-paths";
import { halfWrittenRefusals } from "../../live/unfinished-changes";
import { repairedWorkloads, unkeptRefusals } from "../../live/unkept-data";
import { beginUpgrade } from "../../upgrade/begin";
import { emptyPgdataFaults } from "../../upgrade/postgres/pgdata";
import { awaitForeignLease } from "./busy";
import { resetContainers } from "./containers";
import { describeRelease } from "./describe";
import { ManifestError } from "../../live/manifest";
import { awaitNamespace } from "./namespace";
import { noteAvailability, outageWarning, refuseSkippedEdit } from "./outage";
import { find, type Found, readRelease, readWithRetries } from "./read";
import {
  lastDeployed,
  markFailed,
  newestRevision,
  supersedeBy,
  wasApplied,
} from "../../live/record";
import { repair } from "./repair";
import type { ReleaseObjectsInputs } from "./resource";
import { addedValues, descriptionOf, insteadOf } from "./revision";
import { lasting, survey, type Surveyed } from "./survey";
import {
  adoptionRefusals,
  changesOwnSecret,
  hasOtherVersions,
  isWorkload,
  withUpgrade,
} from "../../upgrade/read";

export const kind: Kind<ReleaseObjectsInputs> = {
  type: "croft:releases:ReleaseObjects",
  onChange: {
    cluster: "replace",
    release: "replace",
    namespace: "replace",
    kubeconfig: "silent",
    otherServers: "silent",
    serverName: "silent",
    values: "silent",
    versions: "update",
    upgrade: "silent",
    chart: "silent",
    secretsDigest: "update",
    takenOverAs: "kept",
    confidential: "silent",
    differences: "update",
    comparison: "update",
  },

  optional: ["secretsDigest", "takenOverAs"],
  internal: ["secretsDigest"],

  id: ({ cluster, namespace, release }) => `${cluster}/${namespace}/${release}`,

  describe: describeRelease,

  // Other versions are an upgrade that has failed, of which the details tell.
  driftLabel: (_inputs, [input, ...rest]) =>
    input === "versions" ? undefined : rest.join(" ") || input,

  async read(reader, stored) {
    const takenOver = takenOverAs(stored);
    const declared = { ...stored, ...takenOver };
    const seen = await readRelease(declared);
    noteAvailability(declared, "api" in seen && !seen.isDetour);
    if ("reasons" in seen) {
      const reasons = seen.reasons.map(({ message }) => message);
      const isOutage = !seen.reasons.some((reason) => reason instanceof ManifestError);
      return {
        inputs: { ...declared, comparison: `unknown: ${reasons.join("; ")}` },
        outputs: takenOver,
        ...(isOutage && { warnings: [outageWarning] }),
      };
    }
    const { api, ...answered } = seen;
    api.close();
    const warnings = [...answered.warnings, ...(answered.isDetour ? [outageWarning] : [])];
    const found = { ...answered, warnings };
    const live = liveOf(found, declared);
    if (live === undefined) return undefined;
    const outputs = { ...live.outputs, ...takenOver };
    return withUpgrade(reader, { ...live, outputs }, found, declared);
  },

  async refuse(reader, { chart, ...declared }, live) {
    const isBusy = live?.differences["busy"] !== undefined;
    const halfWritten = isBusy ? [] : await halfWrittenRefusals(reader, declared);
    if (halfWritten.length > 0) return halfWritten;
    if (live?.namespace !== declared.namespace && (await isLeftInDefault({ ...declared, chart })))
      return [defaultNamespaceRefusal(declared.release, "is installed")];
    const adoption =
      live === undefined ? await refusalsIfInstalled(reader, { ...declared, chart }) : [];
    if (adoption.length > 0) return adoption;
    if (live === undefined && chart) return installationRefusals({ ...declared, chart });
    const unrepairable = Object.entries(live?.differences ?? {})
      .filter(([, text]) => text.startsWith(lasting))
      .map(
        ([object, text]) =>
          `${object} ${text}; if nothing in it is needed, delete it, and Croft recreates it as released`,
      );
    return [
      ...unrepairable,
      ...(await emptyPgdataFaults(reader, declared, live?.versions)),
      ...(await unkeptRefusals(reader, declared, repairedWorkloads(live?.differences ?? {}))),
    ];
  },

  async warn(reader, { release, upgrade }, live) {
    if (live !== undefined) return [];
    // No refusal: nothing stops for it, and a replaced host must get its releases back.
    const warnings = await missingPaths(reader, upgrade.readPaths ?? []);
    return warnings.map((text) => `releases.${release}: ${text}`);
  },

  /** The release may be older than this state, and its objects may have been edited. */
  async create(session, inputs) {
    const outputs = await asActivity(() => reconcile(session, inputs, inputs.values));
    return { ...outputs, ...takenOverAs(inputs) };
  },

  /** Compares everything again: earlier steps of this run may have corrected some of it. */
  async update(session, olds, news) {
    refuseSkippedEdit(olds, news);
    const outputs = await asActivity(() => reconcile(session, news, olds.values));
    if (changesOwnSecret(olds, news))
      await withApi(news.kubeconfig, async (api) => {
        const newest = await newestRevision(api, news);
        if (newest !== undefined) await markUsersOfOwnSecret(api, newest);
      });
    return { ...outputs, ...takenOverAs(news) };
  },

  delete: (session, { release }) => awaitRemoval(session, release),
};

/** The state may lack such a chart. A cluster that does not answer yet has none. */
async function isLeftInDefault(declared: ReleaseObjectsInputs): Promise<boolean> {
  const { release, namespace, kubeconfig, upgrade } = declared;
  if (!upgrade.hasImpliedNamespace || namespace === "default" || containsUnknown(kubeconfig))
    return false;
  const revisions = withApi(kubeconfig, (api) => listRevisions(api, "default", release));
  return (await revisions.catch(() => [])).length > 0;
}

/** The nodes are asked first, since they mostly have nothing of a new release. */
async function refusalsIfInstalled(
  reader: Reader,
  declared: ReleaseObjectsInputs,
): Promise<string[]> {
  if (containsUnknown(declared) || (await unkeptRefusals(reader, declared, undefined)).length === 0)
    return [];
  const seen = await readRelease(declared);
  if ("reasons" in seen) return [];
  seen.api.close();
  return seen.newest ? adoptionRefusals(reader, seen.newest, declared) : [];
}

function liveOf(
  { pending, failed, unready, edits, deployed, surveyed, work, warnings }: Found,
  declared: ReleaseObjectsInputs,
): Live<ReleaseObjectsInputs> | undefined {
  if (pending !== undefined) {
    const inputs = { ...declared, differences: unfinished(pending) };
    return { inputs, outputs: { description: insteadOf(pending.revision) } };
  }
  if (failed !== undefined) {
    const differences = {
      revision: [`${failed.version} ${failed.info.status}`, ...unready].join("; "),
      ...edits,
    };
    const outputs = { description: descriptionOf(failed, declared.values) };
    return { inputs: { ...declared, differences }, outputs };
  }
  if (deployed === undefined) return undefined;
  const { values } = declared;
  return {
    inputs: {
      ...declared,
      differences: {
        ...addedValues(deployed, values),
        ...duringWork(work, shown(surveyed, declared)),
      },
    },
    outputs: { description: descriptionOf(deployed, values) },
    warnings,
  };
}

/**
 * Undeclared values disappear with the release's next revision, which follows.
 * @param values as they were declared for its present revision
 */
async function reconcile(
  session: Session,
  inputs: ReleaseObjectsInputs,
  values: ReleaseObjectsInputs["values"],
): Promise<Properties> {
  const { api, ...found } = await readWithRetries(session, inputs);
  try {
    const waited = await awaitNamespace(session, api, inputs.namespace);
    if (found.work !== undefined) await awaitForeignLease(session, api, inputs.release);
    const { chart } = inputs;
    if (chart && (waited || found.newest === undefined))
      await recreateSecrets(session, api, { ...inputs, chart });
    let seen: Found = found;
    const isNew = !waited && found.newest === undefined && found.pending === undefined;
    if (isNew) return { description: descriptionOf(undefined, values) };
    let edited: StoredRelease | undefined;
    await beginUpgrade(session, inputs, {
      read: async () => (seen = await find(api, inputs)).newest,
      async repair() {
        edited = editedAndReplaced(seen, inputs);
        seen = await repairObjects(session, api, inputs, seen);
        return seen.newest;
      },
    });
    // Only now, since a restart would disturb the dumps of the backup, and the check of the web
    // apps before it.
    if (edited) await resetContainers(api, edited, { dryRun: false });
    // The same as the read's, which the preview has shown.
    return { description: descriptionOf(seen.newest, values) };
  } finally {
    api.close();
  }
}

/** The newest revision, if its workloads were edited, and the repair leaves them to Helm. */
function editedAndReplaced(
  { failed, edits, deployed, surveyed }: Found,
  { versions }: ReleaseObjectsInputs,
): StoredRelease | undefined {
  if (Object.keys(edits).length > 0) return failed;
  const isEdited = surveyed.some(
    (surveyedObject) =>
      surveyedObject.hasOwnContainers && Object.keys(surveyedObject.differences).length > 0,
  );
  return isEdited && hasOtherVersions(deployed, versions) ? deployed : undefined;
}

/**
 * Repairs the objects, and marks an unfinished revision as failed. @returns the release afterwards
 */
async function repairObjects(
  session: Session,
  api: HttpsApi,
  inputs: ReleaseObjectsInputs,
  found: Found,
): Promise<Found> {
  const { namespace, release, versions } = inputs;
  const { newest, pending, failed } = found;
  if (failed && wasApplied(failed)) await supersedeBy(api, failed);
  // Nobody knows which objects an unfinished revision has written, and Helm will patch from the
  // last deployed one.
  const former = pending && (await lastDeployed(api, namespace, release));
  const surveyed = former ? await survey(api, former) : found.surveyed;
  // The version that Helm is about to replace must not start: the data may already be another's.
  const isReplaced = [newest, former].some((revision) => hasOtherVersions(revision, versions));
  const kept = surveyed.filter((surveyedObject) => !isReplaced || !isWorkload(surveyedObject));
  await repair(session, api, kept, namespace);
  if (pending === undefined) return found;
  session.progress(`marking ${pending.status} revision ${pending.revision} as failed`);
  await markFailed(api, pending);
  return find(api, inputs);
}

/**
 * A backup or restore starts again what it has stopped, so replica counts and suspended jobs are no
 * drift. The entry `busy` makes the run wait for it before Helm runs.
 */
function duringWork(work: Lease | undefined, differences: Record<string, string>) {
  if (work === undefined) return differences;
  const others = Object.entries(differences).filter(
    ([path]) => !/ spec\.(replicas|suspend)$/.test(path),
  );
  return {
    ...Object.fromEntries(others),
    busy: `${describeOperation(work)} is running, and \`npx croft up\` waits for it`,
  };
}

function unfinished({ revision, status }: Revision): Record<string, string> {
  const text =
    status === "uninstalled"
      ? "is uninstalled"
      : `is ${status}: Helm is still running, or was killed`;
  return { revision: `${revision} ${text}` };
}

function shown(
  surveyed: readonly Surveyed[],
  { confidential }: ReleaseObjectsInputs,
): Record<string, string> {
  const redacted = (path: string, text: string) => {
    if (!confidential || path === "pods") return text;
    if (path !== "") return "differs from what was released";
    return text.startsWith(lasting) ? `${lasting}the API refuses it` : text;
  };
  return Object.fromEntries(
    surveyed.flatMap(({ name, differences }) =>
      Object.entries(differences).map(([path, text]) => [
        `${name} ${path}`.trimEnd(),
        redacted(path, text),
      ]),
    ),
  );
}
