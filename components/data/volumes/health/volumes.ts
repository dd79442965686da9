import {
  askedFor,
  hasTimedOut,
  type Problem,
  type Survey,
  type Topic,
} from "#components/common/health-topic";
import { releaseOfContainer } from "#components/kubernetes/health/objects";
import {
  allowedLosses,
  keepingAdvice,
  parseUnkept,
  unkeptProbe,
} from "#components/kubernetes/live/pods/unkept";
import { planAwaitedFolders, writablePaths } from "#components/releases/data/host-folders";
import { unmountedProbe, unmountedProblems } from "#components/releases/live/unmounted";
import { allowAdvice, allows } from "#components/releases/schema/allowances";
import { counted } from "#components/common/units";
import { foldersAdvice, pathVolumes } from "../../recovery/coverage";
import { isBackedUp } from "../backup-modes";
import type { Host, Site } from "#inventory/site";
import { command } from "#inventory/suggest";
import { quote } from "#provider/shell-file";
import { rows } from "#provider/text";
import { sharedStorage } from "../live/folders";
import { describeMissing, directoryOn, localDirectory, locationOf } from "../live/local-disk";
import { localVolumes } from "../local";
import { hasVolumes, planVolumes, volumeHosts, volumesDirectory } from "../plan";
import { sharedSizeHosts } from "../sizes/plan";
import { describeSize, listVolumes, type Volume, volumesScript } from "./volume-list";
import { leftovers, oversized, spaceQuestions } from "./space";

const CLAIMS = volumesScript("report_claims");
const PATHS = volumesScript("report_paths");
const UNWRITABLE = volumesScript("report_unwritable");

/** The host that lists the claims: preferably one that has a record of their sizes. */
function listingHost(site: Site): Host | undefined {
  const present = planVolumes(site)
    ? volumeHosts(site).filter(({ state }) => state === "present")
    : [];
  return present.find((host) => sharedSizeHosts(site).includes(host)) ?? present[0];
}

const awaitedOn = (site: Site, { name }: Host) =>
  planAwaitedFolders(site).filter(({ host }) => host === name);

/** Whether the applications' data are in their volumes, and whether a backup has these. */
export const volumesTopic: Topic = {
  questions(site, host) {
    const directory = volumesDirectory(site);
    const paths = pathVolumes(site).filter(
      (volume) => volume.host === host && volume.coverage === "uncovered",
    );
    const all = [
      ...(hasVolumes(site) ? [directory, localDirectory] : []),
      ...new Set(localVolumes(site).flatMap(({ disk }) => (disk ? directoryOn(disk) : []))),
      ...site.releases.flatMap((release) => writablePaths(site, release)),
    ];
    const awaited = awaitedOn(site, host);
    return {
      ...(host === listingHost(site) && {
        claims: { text: CLAIMS, vars: { directory } },
      }),
      ...(hasVolumes(site) &&
        host.roles.includes("worker") && {
          local: { text: CLAIMS, vars: { directory: localDirectory } },
        }),
      ...(paths.length > 0 && {
        paths: { text: PATHS, vars: { folders: paths.map(({ folder }) => folder).join("\n") } },
      }),
      ...(all.length > 0 &&
        host.roles.includes("worker") && {
          unwritable: { text: UNWRITABLE, vars: { folders: all.join("\n") } },
        }),
      ...(host.roles.includes("worker") && { unkept: unkeptProbe() }),
      ...(awaited.length > 0 && { unmounted: unmountedProbe(awaited) }),
      ...spaceQuestions(site, host),
    };
  },

  evaluate(survey) {
    const { site, answered } = survey;
    const all = listVolumes(survey);
    const used = all.filter((volume) => volume.used);
    const isListed = planVolumes(site)
      ? askedFor(survey, "claims").some((asked) => !hasTimedOut(asked))
      : answered.length > 0;
    const covered = used.filter(({ coverage }) => isBackedUp(coverage)).length;
    return {
      summary: isListed
        ? `${counted(used.length, "volume")} in use, ${covered} covered by backups`
        : undefined,
      problems: [
        ...askedFor(survey, "unmounted").flatMap(({ host, answer }) =>
          unmountedProblems(awaitedOn(site, host), answer?.stdout),
        ),
        ...used.flatMap((volume) => deletedClaim(volume, survey)),
        ...missingData(survey),
        ...unkeptData(survey),
        ...unwritableData(survey),
        ...oversized(used, survey),
      ],
      notes: [
        ...used.flatMap((volume) => uncovered(volume, site)),
        ...all.filter((volume) => !volume.used).map((volume) => unused(volume, survey)),
        ...leftovers(survey),
      ],
    };
  },
};

function deletedClaim({ name, claimState }: Volume, { stack }: Survey): Problem[] {
  if (claimState === undefined) return [];
  const advice = `Its data are intact. \`npx croft up --stack ${stack}\` creates the claim on them, and restarts its pods.`;
  return [
    { subject: `volume ${name}`, problem: `its PersistentVolumeClaim ${claimState}`, advice },
  ];
}

function missingData(survey: Survey): Problem[] {
  return askedFor(survey, "local").flatMap(({ host, question, answer, facts }): Problem[] => {
    const declared = localVolumes(survey.site).filter((volume) => volume.host === host.name);
    // The topic of hosts reports a question without any answer.
    if (answer === undefined || declared.length === 0) return [];
    if (hasTimedOut({ answer })) {
      const problem = "its local volumes cannot be listed in time";
      const advice = "It is overloaded, or a disk hangs; check `uptime` and `dmesg` there.";
      return [{ subject: host.name, problem, advice, timeouts: [{ host, question }] }];
    }
    return declared
      .filter(({ claim }) => !rows(facts["claims"]).includes(`${claim} used`))
      .map((volume) => ({
        subject: `volume ${volume.claim}`,
        ...describeMissing(volume.claim, locationOf(volume)),
      }));
  });
}

/** A reboot would erase them, so `volumes.abandon` does not count. */
function unkeptData(survey: Survey): Problem[] {
  const { site } = survey;
  return askedFor(survey, "unkept")
    .flatMap(({ answer }) => parseUnkept(answer?.stdout ?? "", allowedLosses(site)))
    .map(({ namespace, pod, container, problem }) => {
      const release = releaseOfContainer(site, namespace, pod, container);
      const remedy = `These data are lost when the pod is replaced, as by a reboot. ${keepingAdvice}`;
      const allowing = release ? ` ${allowAdvice(release.name, "writes-outside-volumes")}.` : "";
      return { subject: `pod ${namespace}/${pod}`, problem, advice: remedy + allowing };
    });
}

function unwritableData(survey: Survey): Problem[] {
  return askedFor(survey, "unwritable").flatMap(({ host, facts }) =>
    rows(facts["unwritable"]).map((row) => {
      const [namespace, pod, container, user, mountPath, folder] = JSON.parse(row) as string[];
      return {
        subject: `pod ${namespace}/${pod}`,
        problem: `${container} runs as ${user}, and cannot write to its data in ${mountPath}`,
        advice: `Give it the \`user\` that owns them, or run \`chown -R ${user} ${quote(`${folder}/`)}\` as root on ${host.name}. If it only reads them, add \`readOnly: true\` to the volume.`,
      };
    }),
  );
}

function uncovered(volume: Volume, site: Site): Problem[] {
  const { name, path, release, coverage, bytes } = volume;
  if (coverage !== "uncovered" || (release && allows(release, "no-backup"))) return [];
  const folder = `${volumesDirectory(site)}/${name}`;
  const add = `${foldersAdvice(site, path ?? folder)}.`;
  const remedy = site.backups
    ? add
    : "Add a `backups` section, as docs/guides/backups.md describes.";
  return [
    {
      subject: `volume ${name}`,
      problem: `no backup covers it (${describeSize(bytes)})`,
      advice: release ? `${remedy} ${allowAdvice(release.name, "no-backup")}.` : remedy,
    },
  ];
}

function unused({ name, bytes, host, elsewhere }: Volume, { stack }: Survey): Problem {
  const subject = `volume ${name}`;
  const size = describeSize(bytes);
  if (elsewhere)
    return {
      subject,
      problem: `${host ?? sharedStorage} has a copy of it (${size})`,
      advice: `The inventory declares it elsewhere. \`${command("move", `--stack ${stack}`)}\` moves these data there, or sets them aside if they are stale.`,
    };
  return {
    subject,
    problem: host
      ? `${host} has a local copy that nothing uses (${size})`
      : `nothing uses it any more (${size})`,
    advice: `A ${host ? "local " : ""}volume with \`name: ${name.split("/")[1]}\` in that namespace gets its data back; \`volumes.erase\` deletes them.`,
  };
}
