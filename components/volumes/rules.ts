import { clusterAdvice } from "../../inventory/checks/roles";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { isNode } from "../../inventory/site";
import type { LayerRules, PreparationOf } from "../layer";
import { sharedFilesOf, sharingSections } from "../shared-files";
import { planVolumes } from "./plan";

function volumesFindings(draft: Draft): Finding[] {
  const { inventory, hosts, isRefused } = draft;
  if (!("volumes" in inventory)) return [];
  const has = (section: string) => section in inventory || isRefused([section]);
  const lacks = (what: string, advice: string) => ({
    path: ["volumes"],
    reason: `there is no ${what} section, which this needs; ${advice}, or remove this`,
  });
  const nfs = `nfs: { host: ${hosts[0]?.name ?? "node1"}, directory: /srv/share, mountPoint: /srv/home }`;
  return [
    ...(has("kubernetes") ? [] : [lacks("`kubernetes`", clusterAdvice(draft))]),
    ...(sharingSections.some(has)
      ? []
      : [
          lacks(
            sharingSections.map((name) => `\`${name}\``).join(" or "),
            `add one like \`${nfs}\``,
          ),
        ]),
  ];
}

/**
 * After a boot, pods may start before the shared filesystem is mounted. The kubelet would then create a volume's folder below
 * the mount point, on the host's own disk, and the pod would find its volume empty. While nothing can be created there, the
 * kubelet tries again until the mount is back.
 *
 * @see tmpfiles.d(5), type h; chattr(1), attribute i
 */
const preparation: PreparationOf = (site, host) => {
  const plan = planVolumes(site);
  if (plan === undefined || sharedFilesOf(site)[0]?.onDemand || !isNode(host)) return {};
  return { files: { "/etc/tmpfiles.d/croft-volumes.conf": `h ${plan.mountPoint} - - - - +i\n` } };
};

export const volumesRules: LayerRules = { findings: volumesFindings, preparation };
