import type { Site } from "../inventory/site";

/** The last day of support, by the first two numbers of a version. */
type EndOfLife = Readonly<Record<string, string>>;

/** @see kubernetes.io/releases */
const kubernetes: EndOfLife = {
  "v1.35": "2027-02-28",
  "v1.36": "2027-06-28",
  "v1.37": "2027-10-28",
};

/** @see containerd's RELEASES.md, section "Current State of containerd Releases" */
const containerd: EndOfLife = {
  "2.1": "2026-07-03",
  "2.2": "2026-11-06",
  "2.3": "2028-04-30",
  "2.4": "2027-05-16",
};

/** @see docs.ceph.com/en/latest/releases */
const ceph: EndOfLife = {
  "18.2": "2026-03-20",
  "19.2": "2026-10-31",
  "20.2": "2027-06-01",
  "21.2": "2028-06-01",
};

/**
 * One sentence for each version of a site that is out of support.
 * @param day today, "2026-12-31"
 */
export function outOfSupport(site: Pick<Site, "kubernetes" | "storage">, day: string): string[] {
  const stated: [path: string, version: string | undefined, ends: EndOfLife][] = [
    ["kubernetes.version", site.kubernetes?.version, kubernetes],
    ["kubernetes.containerd", site.kubernetes?.containerd, containerd],
    ["storage.version", site.storage?.version, ceph],
  ];
  return stated.flatMap(([path, version = "", ends]) => {
    const end = ends[version.split(".", 2).join(".")];
    if (end === undefined || day <= end) return [];
    return [
      `${path}: ${version} has been out of support since ${end}; follow docs/guides/upgrading.md`,
    ];
  });
}
