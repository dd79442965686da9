/** What the owner agrees to before a replacement; pure. */
import type { Site } from "../../inventory/site";
import type { CephSurvey } from "./ceph/survey";
import type { Replacement } from "./journal";
import { replacesCluster } from "./plan";
import { sourceOf } from "./transfers";

/** @param site as it will be */
export function describeReplacement(
  { formers, running, dead, copies, lost, releases, choices, leftBehind, ceph }: Replacement,
  disks: CephSurvey["disks"],
  site: Site,
): string[] {
  const ofHosts = formers.flatMap(({ name, address, roles }) => [
    `${site.hosts.find((host) => host.name === name)!.address} becomes ${name} (${roles.join(", ")}), with new keys for the mesh and the backups.`,
    ...(dead.includes(name)
      ? [
          `  Nothing is taken from the former machine at ${address}. If that still works, answer no and bring it online.`,
        ]
      : []),
    ...(running.includes(name)
      ? [
          `  The former machine at ${address} still runs. Its services are disabled, and its data stay on it.`,
        ]
      : []),
    ...(disks[name] ?? []).map(({ path, osd }) =>
      osd ? `  ${path} keeps its OSD.` : `  Ceph erases the empty disk ${path}, and uses it.`,
    ),
    ...copies
      .filter(({ host }) => host === name)
      .map(
        (copy) =>
          `  ${sourceOf(copy)} is copied from it${copy.source ? `, to ${copy.folder}` : ""}.`,
      ),
    ...(leftBehind[name] ?? []).map((line) => `  Not copied: ${line}.`),
  ]);
  return [
    "",
    ...ofHosts,
    ...(ceph === undefined
      ? []
      : [
          ceph.isNew
            ? "Ceph is created again, and starts empty."
            : "Ceph keeps serving from the other hosts. OSDs that stay in a former machine are purged after its recovery.",
        ]),
    ...(replacesCluster(site, formers)
      ? [
          "The cluster is created again, so all releases restart, and objects that the project does not declare are gone.",
        ]
      : []),
    ...(releases.length > 0
      ? [`These releases are down until the end: ${releases.join(", ")}.`]
      : []),
    ...(lost.length > 0 && !choices
      ? [
          "The backups can be read only once the machine is set up. You will see their ages then, before anything is restored.",
        ]
      : []),
    "This runs `pulumi up` twice, which also applies any other edits of the inventory.",
  ];
}
