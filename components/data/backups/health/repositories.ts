/** What the repositories themselves hold, and what keeps backups out of them. */
import {
  askedFor,
  type Problem,
  type Questions,
  repairAdvice,
  type Survey,
} from "#components/common/health-topic";
import { mountCheck, parseUnmounted } from "../../volumes/live/mount-check";
import { size } from "#components/common/units";
import type { Host, Site } from "#inventory/site";
import { command } from "#inventory/suggest";
import { rows, words } from "#provider/text";
import { releaseSeries } from "../live/places";
import { breakLockAdvice, serverScript, staleHolder } from "../live/server";
import { hasPassphrase, planBackups, presentServers } from "../plan";
import { planReleaseBackups } from "../plan-releases";

const ON_SERVER = serverScript("report_repositories");
const ON_CLIENT = serverScript("report_remote_catalog");

/** The name of the repository that a stand-in writes to. No host can have it. */
const borrowedName = "_borrowed";

const readerOf = (site: Site) => presentServers(site).find((host) => hasPassphrase(site, host));

/** One backup server reads all repositories. If none can, each host reads its own. */
export function repositoryQuestions(site: Site, host: Host): Questions {
  const to = site.backups?.to;
  if (to === undefined) return {};
  const reader = readerOf(site);
  const own = planBackups(site).find((plan) => plan.host === host);
  const { by, borrowed } = planReleaseBackups(site) ?? {};
  const asksItself = reader === undefined && (own?.server?.state ?? "present") === "present";
  const catalog = (name: string, repository: string) => ({
    text: ON_CLIENT,
    vars: { name, repository },
  });
  return {
    ...("folder" in to && to.host === host.name && { backupDisk: mountCheck([to.folder]) }),
    ...("folder" in to &&
      presentServers(site).includes(host) && {
        repositories: {
          text: ON_SERVER,
          vars: { folder: to.folder, is_reader: host === reader ? "yes" : "" },
        },
      }),
    ...(asksItself && own && { repository: catalog(host.name, own.repository) }),
    ...(asksItself &&
      by?.host === host &&
      borrowed && { "borrowed repository": catalog(borrowedName, borrowed.repository) }),
  };
}

interface ListedArchive {
  readonly name: string;
  /** When it began, in seconds since 1970. */
  readonly time: number;
}

/** The archives of each repository that could be read, oldest first, by the name of its host. */
export type Catalogs = ReadonlyMap<string, readonly ListedArchive[]>;

function factsNamed(prefix: string, survey: Survey): [name: string, text: string][] {
  return ["repositories", "repository", "borrowed repository"]
    .flatMap((question) => askedFor(survey, question))
    .flatMap(({ facts }) => Object.entries(facts))
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, text]) => [key.slice(prefix.length), text]);
}

export function catalogsOf(survey: Survey): Catalogs {
  const parse = ([time = "", name = ""]: readonly string[]) => ({
    name,
    time: Date.parse(time) / 1000,
  });
  return new Map(
    factsNamed("archives:", survey).map(([host, text]) => [host, rows(text).map(words).map(parse)]),
  );
}

/** In any repository, as for a restore. */
export const newestOfRelease = (release: string, catalogs: Catalogs) =>
  [...catalogs.values()]
    .flat()
    .filter(({ name }) => name.startsWith(`${releaseSeries}${release}@`))
    .sort((a, b) => a.time - b.time)
    .at(-1);

export function repositoryProblems(survey: Survey): Problem[] {
  const unmounted = askedFor(survey, "backupDisk").flatMap(({ host: { name }, answer }) =>
    parseUnmounted(answer?.stdout).map(({ mountPoint, folder }) => ({
      subject: name,
      problem: `no backup can be made or restored, since ${mountPoint} holds ${folder} and is in /etc/fstab, but is not mounted`,
      advice: `Connect the disk, and run \`mount ${mountPoint}\` on ${name}.`,
    })),
  );
  if (unmounted.length > 0) return unmounted;
  // That of a former host may have an older passphrase.
  const unreadable = factsNamed("unreadable:", survey)
    .filter(([host]) => survey.site.hosts.some(({ name }) => name === host))
    .map(([subject, why]) => ({
      subject,
      problem: `its repository cannot be read: ${rows(why).join(" ")}`,
      advice: repairAdvice(survey),
    }));
  return [...serverProblems(survey), ...unreadable];
}

function serverProblems(survey: Survey): Problem[] {
  const { site, stack } = survey;
  const { to } = site.backups!;
  const servers = askedFor(survey, "repositories").filter(({ facts }) => "names" in facts);
  const [first] = servers;
  if (first === undefined || !("folder" in to)) return [];
  const names = rows(first.facts["names"]);
  const full = servers
    .filter(({ facts }) => "full" in facts)
    .map(({ host, facts }) => ({
      subject: host.name,
      problem: `no backup can be made, since the disk of ${to.folder} is full: Borg needs at least ${size(Number(facts["full"]))} more`,
      advice: `Delete other files from that disk, or run \`${command("backup", `prune --stack ${stack}`)}\`.`,
    }));
  const locked = names.flatMap((name) => {
    const reportOf = (server: Host) =>
      servers.find(({ host }) => host === server)?.facts[`holders:${name}`];
    const holder = staleHolder(presentServers(site).map(reportOf));
    const problem = `no backup can be made, since ${holder} has left a lock in its repository`;
    const advice = breakLockAdvice(first.host.name, `${to.folder}/${name}`);
    return holder === undefined ? [] : { subject: name, problem, advice };
  });
  const missing = askedFor(survey, "backup")
    .filter(({ host, facts }) => "since" in facts && !names.includes(host.name))
    .map(({ host }) => ({
      subject: host.name,
      problem: `has no repository in ${first.host.name}:${to.folder}`,
      advice: `If its backups are elsewhere, put them there. Otherwise, \`npx croft up --stack ${stack}\` creates an empty one.`,
    }));
  return [...full, ...locked, ...missing];
}
