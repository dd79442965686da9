import { askedFor, type Survey, TIMEOUT_SECONDS } from "#components/common/health-topic";
import { clusterObjects } from "#components/kubernetes/health/objects";
import type { ClusterObject } from "#components/kubernetes/live/pods/cluster-objects";
import type { Release } from "#components/releases/schema";
import { shellFile, shellScripts } from "#provider/shell-file";
import { releaseSeries } from "../../backups/live/places";
import { parseSizeNote } from "../../backups/live/sizes";
import { planReleaseBackups } from "../../backups/plan-releases";
import { size } from "#components/common/units";
import { pathVolumes } from "../../recovery/coverage";
import { type Coverage, declaredMode } from "../backup-modes";
import type { Site } from "#inventory/site";
import { rows, words } from "#provider/text";
import { folderConstants, sharedStorage } from "../live/folders";
import { localFolder } from "../live/local-disk";
import { coverageOfClaim, isClaim, siteVolumes } from "../model";
import { claimFolder } from "../plan";
import { sizeConstants } from "../sizes/render";

export const dataConstants = { ...sizeConstants, ...folderConstants, TIMEOUT: TIMEOUT_SECONDS };

/** The functions of health.sh. */
export const volumesScript = shellScripts(__dirname, "health.sh", {
  ...dataConstants,
  UNWRITABLE: shellFile(__dirname, "unwritable.py"),
});

/** A folder with the data of an application, as a host reports it. */
export interface Volume {
  /** "NAMESPACE/NAME" of a claim, or the folder of a `path`. */
  readonly name: string;
  readonly isClaim: boolean;
  /** As the inventory has it. @default absent: it is a claim */
  readonly path?: string;
  /** The node that has it. @default absent: it is not a local volume */
  readonly host?: string;
  /** Whether it is an unused copy of a volume that the inventory declares in another place. */
  readonly elsewhere?: boolean;
  /** Undefined if it is unused, or if the inventory does not show whose it is. */
  readonly release: Release | undefined;
  /** Whether the inventory declares it, or the cluster has its claim. */
  readonly used: boolean;
  /** What is wrong with the PersistentVolumeClaim of a used volume. @default absent: nothing */
  readonly claimState?: "is being deleted" | "is missing" | undefined;
  readonly coverage: Coverage;
  /** Undefined if it was not measured in time. */
  readonly bytes: number | undefined;
}

/** Bytes by folder, from the output of `folder_sizes`. */
export function parseSizes(fact: string | undefined): Map<string, number> {
  return new Map(rows(fact).map((row) => [row.slice(row.indexOf("\t") + 1), parseInt(row)]));
}

/** "1.5 GiB"; "size unknown" if one of them is. */
export function describeSize(...all: readonly (number | undefined)[]): string {
  return all.includes(undefined)
    ? "size unknown"
    : size(all.reduce<number>((sum, bytes) => sum + bytes!, 0));
}

/**
 * The facts of the host that backs up releases; undefined if there is none, or if it has not
 * answered.
 */
export function releaseBackupFacts(survey: Survey) {
  const by = planReleaseBackups(survey.site)?.by.host;
  return askedFor(survey, "backup").find(({ host, answer }) => host === by && answer)?.facts;
}

/** All volumes that the hosts have reported. */
export function listVolumes(survey: Survey): Volume[] {
  const paths = pathVolumes(survey.site).map(({ host, folder, name: path, release, coverage }) => {
    const sizes = askedFor(survey, "paths").find((asked) => asked.host === host)?.facts["sizes"];
    const bytes = parseSizes(sizes).get(folder);
    return {
      name: `${host.name}:${folder}`,
      isClaim: false,
      used: true,
      bytes,
      path,
      release,
      coverage,
    };
  });
  return [...listShared(survey), ...listLocal(survey), ...paths];
}

/** A folder that a host has reported, as "NAMESPACE/NAME STATE". */
function parseFolder(row: string) {
  const [name = "", state] = words(row);
  return { name, isMarkedUsed: state === "used" };
}

const declaredClaim = ({ site }: Survey, name: string) =>
  siteVolumes(site)
    .filter(isClaim)
    .find(({ claim }) => claim === name);

/** The parts of a release's last backup; none if it has had none. */
const backedUpParts = (survey: Survey, { name }: Release) =>
  parseSizeNote(releaseBackupFacts(survey)?.[`sizes:${releaseSeries}${name}`]);

/** For a folder that was too large to measure. */
const sizeInBackup = (survey: Survey, releases: readonly Release[], name: string) =>
  releases.flatMap((release) => backedUpParts(survey, release)).find(({ part }) => part === name)
    ?.bytes;

function listLocal(survey: Survey): Volume[] {
  return askedFor(survey, "local").flatMap(({ host, facts }) => {
    const sizes = parseSizes(facts["sizes"]);
    return rows(facts["claims"]).map((row): Volume => {
      const { name } = parseFolder(row);
      const declared = declaredClaim(survey, name);
      const found = { name, isClaim: true, host: host.name, bytes: sizes.get(localFolder(name)) };
      if (
        declared === undefined ||
        declared.location === sharedStorage ||
        declared.host.name !== host.name
      ) {
        const coverage = coverageOfClaim(survey.site, undefined, name, host.name);
        return {
          ...found,
          release: undefined,
          used: false,
          elsewhere: declared !== undefined,
          coverage,
        };
      }
      const { release, coverage } = declared;
      const bytes = found.bytes ?? sizeInBackup(survey, [release], name);
      return { ...found, release, used: true, elsewhere: false, coverage, bytes };
    });
  });
}

function listShared(survey: Survey): Volume[] {
  const { site } = survey;
  const facts = askedFor(survey, "claims")[0]?.facts ?? {};
  const sizes = parseSizes(facts["sizes"]);
  const objects = clusterObjects(survey);
  const backedUp = site.releases.filter((release) => hasBackups(site, release));
  return rows(facts["claims"]).map((row): Volume => {
    const { name, isMarkedUsed } = parseFolder(row);
    const declared = declaredClaim(survey, name);
    const inCluster = claimInCluster(objects, name, isMarkedUsed);
    const isWanted = declared !== undefined || inCluster.isAwaited || inCluster.exists;
    const isDeclaredLocal = declared !== undefined && declared.location !== sharedStorage;
    // Until the next run, the pods may still use the shared folder of a volume that is declared
    // local.
    const used = isDeclaredLocal ? inCluster.exists && isMarkedUsed : isWanted;
    const owner = ownerOf(survey, name);
    return {
      name,
      isClaim: true,
      release: isWanted ? (owner ?? onlyChartWithoutBackups(site, name)) : undefined,
      used,
      elsewhere: isDeclaredLocal,
      claimState: inCluster.problem,
      coverage: coverageOfClaim(site, owner, name, sharedStorage),
      bytes: sizes.get(claimFolder(site, name)) ?? sizeInBackup(survey, backedUp, name),
    };
  });
}

interface ClaimInCluster {
  readonly exists: boolean;
  /**
   * The inventory does not show the claims of a chart, but the scheduler names the one that a pod
   * waits for.
   */
  readonly isAwaited: boolean;
  readonly problem: Volume["claimState"];
}

/**
 * @param objects undefined if the API does not answer; the provisioner's mark on the folder then
 * counts
 */
function claimInCluster(
  objects: readonly ClusterObject[] | undefined,
  name: string,
  isMarkedUsed: boolean,
): ClaimInCluster {
  if (objects === undefined)
    return {
      exists: isMarkedUsed,
      isAwaited: false,
      problem: isMarkedUsed ? undefined : "is missing",
    };
  const [namespace, claim] = name.split("/");
  const inNamespace = objects.filter((object) => object.namespace === namespace);
  const isAwaited = inNamespace
    .flatMap(({ status }) => status.conditions ?? [])
    .some(({ message }) => message?.includes(`persistentvolumeclaim "${claim}"`));
  const live = inNamespace.find(
    ({ kind, metadata }) => kind === "PersistentVolumeClaim" && metadata.name === claim,
  );
  if (live === undefined) return { exists: false, isAwaited, problem: "is missing" };
  const problem = live.metadata.deletionTimestamp ? "is being deleted" : undefined;
  return { exists: true, isAwaited, problem };
}

const hasBackups = ({ backups }: Site, release: Release) =>
  backups?.releases?.some(({ name }) => name === release.name) === true;

const chartsBeside = ({ releases }: Site, name: string) =>
  releases.filter(
    ({ namespace, programs }) => programs === undefined && name.startsWith(`${namespace}/`),
  );

/** The release from images that declares a claim, or the chart whose backups have it. */
function ownerOf(survey: Survey, name: string): Release | undefined {
  const declared = declaredClaim(survey, name);
  if (declared !== undefined && declared.release.chart === undefined) return declared.release;
  return chartsBeside(survey.site, name)
    .filter((chart) => hasBackups(survey.site, chart))
    .find((chart) => chartHasClaim(survey, chart, name));
}

function chartHasClaim(survey: Survey, chart: Release, name: string): boolean {
  const [, claim = ""] = name.split("/");
  const parts = backedUpParts(survey, chart);
  if (parts.some(({ part }) => part === name)) return true;
  if (declaredMode(survey.site, chart.name, claim) !== undefined) return true;
  const rendered = chart.rendering?.facts?.claims;
  // Of a chart that is neither rendered nor backed up yet, all claims in its namespace count.
  if (rendered === undefined) return parts.length === 0;
  return [...rendered.created, ...rendered.mounted].includes(claim);
}

function onlyChartWithoutBackups(site: Site, name: string): Release | undefined {
  const [chart, ...others] = chartsBeside(site, name);
  return chart && others.length === 0 && !hasBackups(site, chart) ? chart : undefined;
}
