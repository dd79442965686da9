import { releaseSeries } from "../../components/backups/live/places";
import { parseSizeNote } from "../../components/backups/live/sizes";
import { planReleaseBackups } from "../../components/backups/plan-releases";
import { clusterObjects } from "../../components/health/cluster-objects";
import { askedFor, type Survey } from "../../components/health/topic";
import { pathVolumes } from "../../components/lifecycle/data/coverage";
import type { Release } from "../../components/releases/schema";
import { size } from "../../components/units";
import { type Coverage, declaredMode } from "../../components/volumes/backup-modes";
import { sharedStorage } from "../../components/volumes/live/folders";
import { localFolder } from "../../components/volumes/live/local-disk";
import { coverageOfClaim, isClaim, siteVolumes } from "../../components/volumes/model";
import { claimFolder } from "../../components/volumes/plan";
import { rows, words } from "../../provider/text";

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
    : size(all.reduce<number>((sum, one) => sum + one!, 0));
}

/** The facts of the host that backs up releases; undefined if there is none, or if it has not answered. */
export function releaseBackupFacts(survey: Survey) {
  const by = planReleaseBackups(survey.site)?.by.host;
  return askedFor(survey, "backup").find(({ host, answer }) => host === by && answer)?.facts;
}

/** All volumes that the hosts have reported. */
export function listVolumes(survey: Survey): Volume[] {
  const paths = pathVolumes(survey.site).map(({ host, folder, name: path, release, coverage }) => {
    const sizes = askedFor(survey, "paths").find((one) => one.host === host)?.facts["sizes"];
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
  return [...listClaims(survey), ...listLocal(survey), ...paths];
}

function listLocal(survey: Survey): Volume[] {
  const { site } = survey;
  const declared = siteVolumes(site).filter(isClaim);
  const notes = releaseBackupFacts(survey) ?? {};
  return askedFor(survey, "local").flatMap(({ host: { name: host }, facts }) =>
    rows(facts["claims"]).map((row): Volume => {
      const [name = ""] = words(row);
      const its = declared.find(({ claim }) => claim === name);
      const own = its?.location !== sharedStorage && its?.host.name === host ? its : undefined;
      const release = own?.release;
      const noted = parseSizeNote(release && notes[`sizes:${releaseSeries}${release.name}`]);
      return {
        ...{ name, isClaim: true, host, release, used: own !== undefined },
        elsewhere: its !== undefined && own === undefined,
        coverage: own?.coverage ?? coverageOfClaim(site, undefined, name, host),
        bytes:
          parseSizes(facts["sizes"]).get(localFolder(name)) ??
          noted.find(({ part }) => part === name)?.bytes,
      };
    }),
  );
}

function listClaims(survey: Survey): Volume[] {
  const { site } = survey;
  const facts = askedFor(survey, "claims")[0]?.facts ?? {};
  const sizes = parseSizes(facts["sizes"]);
  const objects = clusterObjects(survey);
  const backedUp = site.releases.filter(({ name }) =>
    site.backups?.releases?.some((one) => one.name === name),
  );
  const notes = releaseBackupFacts(survey) ?? {};
  const noteOf = ({ name }: Release) => parseSizeNote(notes[`sizes:${releaseSeries}${name}`]);
  return rows(facts["claims"]).map((row) => {
    const [name = "", state] = words(row);
    const [namespace = "", claim = ""] = name.split("/");
    const folder = claimFolder(site, name);
    const declared = siteVolumes(site)
      .filter(isClaim)
      .find((one) => one.claim === name);
    const near = site.releases.filter((one) => one.namespace === namespace);
    const beside = objects?.filter((one) => one.namespace === namespace);
    const live = beside?.find(
      ({ kind, metadata }) => kind === "PersistentVolumeClaim" && metadata.name === claim,
    );
    // The inventory does not show the claims of a chart, but the scheduler names the one that a pod waits for.
    const isWanted =
      declared !== undefined ||
      beside?.some(({ status }) =>
        status.conditions?.some(({ message }) =>
          message?.includes(`persistentvolumeclaim "${claim}"`),
        ),
      );
    const isMissing = beside === undefined ? state !== "used" : live === undefined;
    const used = isWanted === true || !isMissing;
    const isLocal = declared !== undefined && declared.location !== sharedStorage;
    const charts = near.filter(({ programs }) => programs === undefined);
    // Of a chart that is neither rendered nor backed up yet, all claims in its namespace count.
    const isOf = (chart: Release) => {
      const claims = chart.rendering?.facts?.claims;
      const isRendered = claims
        ? Object.values(claims).flat().includes(claim)
        : noteOf(chart).length === 0;
      const isNamed = declaredMode(site, chart.name, claim) !== undefined;
      return isRendered || isNamed || noteOf(chart).some(({ part }) => part === name);
    };
    const owner =
      declared && declared.release.chart === undefined
        ? declared.release
        : charts.find((chart) => backedUp.includes(chart) && isOf(chart));
    const release =
      owner ?? charts.find((chart) => charts.length === 1 && !backedUp.includes(chart));
    return {
      name,
      isClaim: true,
      release: used ? release : undefined,
      used: used && !(isLocal && (isMissing || state !== "used")),
      elsewhere: isLocal,
      claimState: isMissing
        ? "is missing"
        : live?.metadata.deletionTimestamp
          ? "is being deleted"
          : undefined,
      coverage: coverageOfClaim(site, owner, name, sharedStorage),
      bytes: sizes.get(folder) ?? backedUp.flatMap(noteOf).find(({ part }) => part === name)?.bytes,
    };
  });
}
