import { type SharedFiles, sharedFilesOf } from "../../../components/shared-files";
import { STATUS } from "../../../components/storage/live/session";
import { watchdogUnit } from "../../../components/storage/live/watchdog";
import { isNode } from "../../../inventory/site";
import { rows } from "../../../provider/text";
import { parseDisks, shortagesOf } from "../disks";
import {
  askedFor,
  type Attention,
  namesOf,
  TIMEOUT_SECONDS,
  repairAdvice,
  statusScript,
  type Survey,
  type Topic,
  unknown,
  type Verdict,
} from "../topic";
import { counted, percent, size } from "../../units";

const MOUNT = statusScript("report_mount");
const DEAD_MOUNTS = statusScript("report_dead_mounts");
const CEPH = `timeout ${TIMEOUT_SECONDS} ${STATUS}`;

/** Of `ceph status --format json`. */
interface CephStatus {
  readonly health: { readonly checks: Readonly<Record<string, Check>> };
  readonly osdmap: { readonly num_osds: number; readonly num_up_osds: number };
  readonly pgmap: { readonly bytes_used: number; readonly bytes_total: number };
}

interface Check {
  readonly summary: { readonly message: string };
  readonly muted: boolean;
}

/** Ceph, and the shared filesystems as their hosts see them. */
export const storage: Topic = {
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

  judge(survey) {
    const parts = [ceph(survey), ...sharedFilesOf(survey.site).map((one) => mount(one, survey))];
    return {
      summary: parts.flatMap(({ summary }) => summary ?? []).join("; ") || undefined,
      attention: [...parts.flatMap(({ attention }) => attention), ...deadMounts(survey)],
    };
  },
};

function deadMounts(survey: Survey): Attention[] {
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
  const { host, answer } = asked.find((one) => one.answer?.code === 0) ?? asked[0]!;
  if (answer?.code !== 0) {
    const summary = "Ceph does not answer";
    const problem = [summary, ...rows(answer?.stderr).slice(-1)].join(": ");
    return { summary, attention: [{ subject: "storage", problem, advice: repairAdvice(survey) }] };
  }
  const { health, osdmap, pgmap } = JSON.parse(answer.stdout) as CephStatus;
  const warnings = Object.entries(health.checks)
    // Keys of an old type are no fault: the hosts' own clients know no other.
    .filter(([code, { muted }]) => !muted && !code.startsWith("AUTH_INSECURE_"))
    .map(([, { summary }]) => summary.message);
  const problem = `Ceph warns: ${warnings.join("; ")}`;
  const advice = `\`cephadm shell ceph health detail\` on ${host.name} says more.`;
  return {
    summary: [
      warnings.length === 0 ? "Ceph healthy" : "Ceph not healthy",
      `${osdmap.num_up_osds} of ${counted(osdmap.num_osds, "disk")} up`,
      `${percent(pgmap.bytes_used, pgmap.bytes_total)}% used`,
    ].join(", "),
    attention: warnings.length === 0 ? [] : [{ subject: "storage", problem, advice }],
  };
}

function mount({ mountPoint, hosts, origin }: SharedFiles, survey: Survey): Verdict {
  const asked = askedFor(survey, mountPoint).map(({ host, facts }) => {
    const [disk] = parseDisks(facts["space"]);
    const isPlainFolder = host === origin?.host && origin.directory === mountPoint;
    return { host, disk, mounted: disk && (isPlainFolder || disk.mountPoint === mountPoint) };
  });
  if (asked.length === 0) return unknown;
  const good = asked.filter(({ mounted }) => mounted);
  const disk = good[0]?.disk;
  const faults = Object.entries({
    "does not answer": asked.filter((one) => !one.disk),
    "is not mounted": asked.filter((one) => one.disk && !one.mounted),
  })
    .filter(([, some]) => some.length > 0)
    .map(([what, some]) => ({
      problem: `${mountPoint} ${what} on ${namesOf(some)}`,
      advice: repairAdvice(survey),
    }));
  // A host's own disk is told with that host, and a CephFS has as many inodes as it uses.
  const shortages = disk && !origin ? shortagesOf({ ...disk, inodesPercent: 0 }) : [];
  return {
    summary: `${mountPoint} on ${good.length} of ${counted(hosts.length, "host")}${disk ? `, ${size(disk.freeBytes)} free` : ""}`,
    attention: [...faults, ...shortages].map((one) => ({ subject: "storage", ...one })),
  };
}
