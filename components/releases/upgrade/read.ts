import type { Live, Reader } from "#provider/kind";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { isLasting } from "../charts/containers";
import { skippedHookAdvice } from "../charts/hooks";
import { describeRestart, usersOfOwnSecret } from "../charts/restarts";
import { releasedObjects } from "../live/manifest";
import { inspectChart } from "../live/chart/preview";
import { missingPaths } from "../live/missing-paths";
import { halfWrittenRefusals } from "../live/unfinished-changes";
import { unkeptRefusals } from "../live/unkept-data";
import { replacedPods } from "./changes";
import { inspect, type ReleaseInspection } from "./inspect";
import { progressOf, versionsIn } from "./record";
import { leavesOf, sameVersions, type Versions } from "./versions";
import type { Records } from "../live/record";
import type { Found } from "../kinds/release-objects/read";
import type { ReleaseObjectsInputs } from "../kinds/release-objects/resource";
import type { Surveyed } from "../kinds/release-objects/survey";
import { phaseOf } from "./phase";
import { emptyPgdataFaults } from "./postgres/pgdata";
import { databasesIn } from "./postgres/plan";

/**
 * The versions that a release's data belong to. A release that is as Helm has left it needs no
 * further request.
 */
export async function versionsFound(
  api: KubernetesApi,
  { newest, deployed }: Records,
  surveyed: readonly Surveyed[],
): Promise<Versions | undefined> {
  if (newest === undefined) return undefined;
  if (deployed && surveyed.every(({ differences }) => Object.keys(differences).length === 0))
    return versionsIn(newest);
  const named = { release: newest.name, namespace: newest.namespace };
  return phaseOf(await progressOf(api, named), newest).versions;
}

export const hasOtherVersions = (revision: StoredRelease | undefined, versions: Versions) =>
  revision !== undefined && !sameVersions(versionsIn(revision), versions);

export const isWorkload = ({ object }: Surveyed) =>
  ["Deployment", "StatefulSet", "CronJob"].includes(object.kind);

/** Such an edit need not change the versions, so no update of the ReleaseObjects would check it. */
function movesPgdata({ config = {} }: StoredRelease, { upgrade }: ReleaseObjectsInputs): boolean {
  const installed = databasesIn(config);
  return (upgrade.databases ?? []).some(
    ({ container, pgdata }) =>
      pgdata !== (installed.find((database) => database.container === container)?.folder ?? false),
  );
}

function addedReadPaths({ config = {} }: StoredRelease, { upgrade }: ReleaseObjectsInputs) {
  const mounted = Object.entries(leavesOf(config, "")).flatMap(([field, value]) =>
    field.endsWith(".hostPath.path") ? [value] : [],
  );
  return (upgrade.readPaths ?? []).map(({ access, paths }) => ({
    access,
    paths: paths.filter((path) => !mounted.includes(path)),
  }));
}

const workloadsOf = ({ manifest, name, namespace }: StoredRelease) =>
  releasedObjects(manifest, name, namespace)
    .filter(isLasting)
    .map(({ metadata }) => metadata.name);

export const changesOwnSecret = (olds: ReleaseObjectsInputs, news: ReleaseObjectsInputs) =>
  olds.secretsDigest !== undefined && olds.secretsDigest !== news.secretsDigest;

function inspectOwnSecret(newest: StoredRelease): ReleaseInspection {
  const users = usersOfOwnSecret(newest);
  return {
    details: users.map((workload) => `${newest.name}: ${describeRestart(workload)}`),
    replaced: users.map(({ metadata }) => metadata.name),
  };
}

function skippedHookRefusals(newest: StoredRelease): string[] {
  const advice = skippedHookAdvice(newest);
  return advice === undefined ? [] : [`its installation has failed. ${advice}`];
}

const refusing = (release: string, refusals: readonly string[]) =>
  refusals.length === 0 ? {} : { refusals: refusals.map((text) => `releases.${release}: ${text}`) };

/** For an installed release that the state lacks, and that has therefore had no inspection. */
export function adoptionRefusals(
  reader: Reader,
  newest: StoredRelease,
  declared: ReleaseObjectsInputs,
): Promise<string[]> {
  const installed = { versions: versionsIn(newest), values: newest.config ?? {} };
  const isSame = replacedPods(installed, declared).length === 0;
  return unkeptRefusals(reader, declared, isSame ? [] : workloadsOf(newest));
}

/** Adds the live versions to a read, and the line that says what the next declaration changes. */
export function withUpgrade(
  reader: Reader,
  live: Live<ReleaseObjectsInputs>,
  { newest, versions, work }: Found,
  declared: ReleaseObjectsInputs,
): Live<ReleaseObjectsInputs> {
  if (newest === undefined || versions === undefined) return live;
  return {
    ...live,
    inputs: { ...live.inputs, versions },
    async inspect(news) {
      const { release, namespace, chart } = news;
      if (namespace !== declared.namespace)
        return {
          details: [`${release}: moves to the namespace ${namespace}; all pods restart`],
          ...refusing(
            release,
            await unkeptRefusals(reader, news, workloadsOf(newest), declared.namespace),
          ),
        };
      const all: ReleaseInspection[] = [
        inspect(newest, versions, news),
        ...(chart ? await inspectChart(newest, declared, { ...news, chart }) : []),
        ...(changesOwnSecret(declared, news) ? [inspectOwnSecret(newest)] : []),
        {
          details: [],
          refusals: [
            ...skippedHookRefusals(newest),
            ...(movesPgdata(newest, news) ? await emptyPgdataFaults(reader, news, versions) : []),
            ...(await missingPaths(reader, addedReadPaths(newest, news))),
          ],
        },
      ];
      const replaced = all.flatMap(({ replaced = [] }) =>
        replaced === "all" ? workloadsOf(newest) : replaced,
      );
      const details = [...new Set(all.flatMap((inspection) => inspection.details))];
      const refusals = [
        ...(details.length > 0 && !work ? await halfWrittenRefusals(reader, news) : []),
        ...all.flatMap(({ refusals = [] }) => refusals),
        ...(await unkeptRefusals(reader, news, replaced)),
      ];
      return {
        details,
        warnings: all.flatMap(({ warnings = [] }) => warnings),
        ...refusing(release, refusals),
      };
    },
  };
}
