import { shellScripts } from "../../provider/shell-file";
import { type SharedFiles, sharedFilesOf } from "../data/shared-files";
import { nodeConstants } from "../kubernetes/live/shell";
import type { ClusterFacts } from "./live/facts";
import { lostRedundancyOf, outagesOf, warningsOf } from "./live/health";
import { parseFacts } from "./live/parse-facts";
import { gatewayHosts } from "./objects";
import { planStorage } from "./plan";
import { isPresent } from "../site/health/duties";
import { STATUS } from "./live/session";
import { watchdogUnit } from "./live/watchdog";
import { isNode, type Site } from "../../inventory/site";
import { rows } from "../../provider/text";
import { parseDisks, shortagesOf } from "../common/disks";
import {
  askedFor,
  type Problem,
  namesOf,
  hasTimedOut,
  repairAdvice,
  type Survey,
  type Topic,
  unknown,
  type Verdict,
} from "../common/health-topic";
import { counted, percent, size } from "../common/units";

export const storageScript = shellScripts(__dirname, "health.sh", nodeConstants);
const MOUNT = storageScript("report_mount");
const DEAD_MOUNTS = storageScript("report_dead_mounts");
const CEPH = `timeout "$seconds" ${STATUS}`;

/** Ceph, and the shared filesystems as their hosts see them. */
export const storageTopic: Topic = {
  questions(site, host) {
    const mounts = sharedFilesOf(site)
      .filter(({ hosts }) => hosts.includes(host))
      .map(({ mountPoint: folder }) => [folder, { text: MOUNT, vars: { folder } }] as const);
    return {
      ...(host.roles.includes("storage") && { ceph: { text: CEPH } }),
      ...(site.storage && isNode(host) && { "dead mounts": { text: DEAD_MOUNTS } }),
      ...Object.fromEntries(mounts),
    };
  },

  evaluate(survey) {
    const parts = [
      ceph(survey),
      ...sharedFilesOf(survey.site).map((files) => mount(files, survey)),
    ];
    return {
      summary: parts.flatMap(({ summary }) => summary ?? []).join("; ") || undefined,
      problems: [...parts.flatMap(({ problems }) => problems), ...deadMounts(survey)],
    };
  },
};

function deadMounts(survey: Survey): Problem[] {
  return askedFor(survey, "dead mounts").flatMap(({ host, facts }) =>
    [...new Set(rows(facts["lost"]))].map((pod) => ({
      subject: `pod ${pod}`,
      problem: `has a dead mount of the CephFS on ${host.name}`,
      advice: `${watchdogUnit} restarts it within a minute once the host has its mount. If this stays, delete the pod.`,
    })),
  );
}

function ceph(survey: Survey): Verdict {
  const asked = askedFor(survey, "ceph");
  if (asked.length === 0) return unknown;
  const blocking = (problem: string): Problem => ({
    subject: "storage",
    problem,
    advice: repairAdvice(survey),
    severity: "blocking",
  });
  const { host, answer } = asked.find((reply) => reply.answer?.code === 0) ?? asked[0]!;
  if (answer?.code !== 0) {
    const summary = "Ceph does not answer";
    const problem = blocking([summary, ...rows(answer?.stderr).slice(-1)].join(": "));
    // The client has a shorter timeout of its own.
    const timeouts = asked.filter(
      (reply) => hasTimedOut(reply) || reply.answer?.stderr.includes("the monitors do not answer"),
    );
    return { summary, problems: [{ ...problem, timeouts }] };
  }
  const facts = parseFacts(answer.stdout);
  const warnings = warningsOf(facts);
  const problem = `Ceph warns: ${warnings.join("; ")}`;
  const advice = `\`cephadm shell ceph health detail\` on ${host.name} says more.`;
  return {
    summary: [
      warnings.length === 0 ? "Ceph healthy" : "Ceph not healthy",
      `${facts.osds.filter(({ up }) => up).length} of ${counted(facts.osds.length, "disk")} up`,
      `${percent(facts.usage.usedBytes, facts.usage.totalBytes)}% used`,
    ].join(", "),
    problems: [
      ...(warnings.length === 0 ? [] : [{ subject: "storage", problem, advice }]),
      // Ceph warns of each of these if it lasts, but it may take a minute to, and a warning may be
      // muted.
      ...cephGaps(survey.site, facts).map((gap): Problem => ({
        ...blocking(`Ceph: ${gap}`),
        unlisted: true,
      })),
    ],
  };
}

/** What Ceph lacks of the daemons and copies that the inventory declares. */
export function cephGaps(site: Site, facts: ClusterFacts): string[] {
  const { hosts, services } = planStorage(site)!;
  // The inventory accepts the loss of redundancy then, and `patch` leaves all of Ceph's hosts
  // alone.
  if (!hosts.every(isPresent)) return outagesOf(facts);
  const daemons = [
    ...facts.quorum.map((name) => `mon.${name}.`),
    ...facts.managers.map((name) => `mgr.${name}`),
    ...facts.metadataServers.map((name) => `mds.${name}`),
    ...facts.gateways.map((name) => name.replace(/^[^.]*/, "rgw")),
  ];
  const missing = [
    ...services.flatMap(({ service, hosts: on }) => on.map((name) => `${service}.${name}`)),
    ...gatewayHosts(site).map(({ name }) => `rgw.${name}`),
  ].filter((wanted) => !daemons.some((daemon) => daemon.startsWith(`${wanted}.`)));
  return [
    ...missing.map((daemon) => `${daemon} is missing`),
    ...lostRedundancyOf(facts),
    ...(facts.unclean > 0 ? ["some data lack copies, or are being moved"] : []),
    ...(facts.upgrade ? ["an upgrade is under way"] : []),
    ...outagesOf(facts),
  ];
}

function mount({ mountPoint, hosts, origin }: SharedFiles, survey: Survey): Verdict {
  const asked = askedFor(survey, mountPoint).map((probe) => {
    const { host, facts } = probe;
    const [disk] = parseDisks(facts["space"]);
    const isPlainFolder = host === origin?.host && origin.directory === mountPoint;
    return { ...probe, disk, mounted: disk && (isPlainFolder || disk.mountPoint === mountPoint) };
  });
  if (asked.length === 0) return unknown;
  const good = asked.filter(({ mounted }) => mounted);
  const disk = good[0]?.disk;
  const faults = Object.entries({
    "does not answer": asked.filter((reply) => !reply.disk),
    "is not mounted": asked.filter((reply) => reply.disk && !reply.mounted),
  })
    .filter(([, some]) => some.length > 0)
    .map(([what, some]) => ({
      problem: `${mountPoint} ${what} on ${namesOf(some)}`,
      severity: "blocking" as const,
      timeouts: some.filter(hasTimedOut),
      advice: repairAdvice(survey),
    }));
  // A host's own disk is reported with that host, and a CephFS has as many inodes as it uses.
  const shortages = disk && !origin ? shortagesOf({ ...disk, inodesPercent: 0 }) : [];
  return {
    summary: `${mountPoint} on ${good.length} of ${counted(hosts.length, "host")}${disk ? `, ${size(disk.freeBytes)} free` : ""}`,
    problems: [...faults, ...shortages].map((problem) => ({ subject: "storage", ...problem })),
  };
}
