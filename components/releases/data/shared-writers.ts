import { type Host, type Site, withRole } from "#inventory/site";
import { workerOf } from "../../data/volumes/local";
import { claimFolder } from "../../data/volumes/plan";
import { type Container, isWithin } from "../containers/containers";
import { podsSharingClaims } from "../containers/jobs";
import type { Release } from "../schema";

/** A pod, and one folder that it can write to. */
interface Writer {
  /** "RELEASE/POD" */
  readonly pod: string;
  /** The pod that decides its node: itself, unless it is a job that runs beside another. */
  readonly placedBy: string;
  readonly replicas: number;
  /** Where it may run. */
  readonly hosts: readonly Host[];
  readonly folder: string;
}

/**
 * A warning for each folder of the CephFS that pods on several hosts can write to, if one of these
 * hosts has ceph-fuse. The inventory says neither which distribution a host runs, nor what a chart
 * mounts.
 */
export function sharedWriterWarnings(site: Site): string[] {
  if (site.storage === undefined) return [];
  const { mountPoint } = site.storage.filesystem;
  const writers = site.releases
    .flatMap((release) =>
      (release.programs ?? []).flatMap((container) => writersOf(site, release, container)),
    )
    .filter(({ folder }) => isWithin(folder, mountPoint));
  return [...new Set(writers.map(({ folder }) => folder))].flatMap((folder) => {
    const all = writers.filter((writer) => isWithin(folder, writer.folder));
    const own = all.filter((writer) => writer.folder === folder);
    if (!own.some((writer) => all.some((other) => conflict(writer, other)))) return [];
    const pods = [...new Set(all.map(({ pod }) => pod))].join(", ");
    return (
      `the pods of ${pods} can write to ${folder} from different hosts. With ceph-fuse, a file that stays open can miss another ` +
      `host's writes (see docs/guides/ceph.md#consistency-between-hosts). If they change the same files, as with SQLite, give them ` +
      "the same `host`"
    );
  });
}

function writersOf(site: Site, release: Release, container: Container): Writer[] {
  const { name, namespace, programs = [] } = release;
  const members = programs.filter(({ pod }) => pod === container.pod);
  const leader = members.find((member) => member.name === container.pod)!;
  if (leader.replicas === 0) return [];
  const pod = (leader.schedule && podsSharingClaims(members, programs)[0]) || leader.name;
  const worker = workerOf(site, release, { pod });
  const writer = {
    pod: `${name}/${leader.name}`,
    placedBy: `${name}/${pod}`,
    replicas: leader.replicas,
    hosts: withRole(site, "worker").filter((host) => worker === undefined || host.name === worker),
  };
  return container.volumes
    .filter((volume) => !volume.readOnly && !("local" in volume))
    .map((volume) => ({
      ...writer,
      folder: "path" in volume ? volume.path : claimFolder(site, `${namespace}/${volume.claim}`),
    }));
}

function conflict(writer: Writer, other: Writer): boolean {
  if (writer.placedBy === other.placedBy && writer.replicas === 1) return false;
  return writer.hosts.some((a) => other.hosts.some((b) => a !== b && [a, b].some(hasCephFuse)));
}

/** As far as the inventory tells. `choose_driver` of CephMount decides on the host. */
const hasCephFuse = ({ roles, architecture }: Host) =>
  roles.includes("storage") && architecture === "amd64";
