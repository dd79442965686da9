import { clusterAdvice } from "../../inventory/checks/roles";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";

export function volumesFindings(draft: Draft): Finding[] {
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
    ...(has("storage") || has("nfs")
      ? []
      : [lacks("`storage` or `nfs`", `add one like \`${nfs}\``)]),
  ];
}
