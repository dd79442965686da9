import type { MeshMember, MeshPlan } from "./plan";

/**
 * Shell lines for an interface that comes up. While the two ends of a pair change carriers one
 * after the other, a packet may arrive through one carrier and its reply leave through the other,
 * so the reverse path filter must be loose. The kernel uses the looser of this setting and the one
 * for all interfaces. A mesh with IPv6 addresses needs IPv6 on its interface even if the host has
 * it disabled elsewhere.
 */
export function settingsAtUp(plan: MeshPlan, interfaceName: string): string[] {
  return [
    `echo 2 >/proc/sys/net/ipv4/conf/${interfaceName}/rp_filter || true`,
    ...(plan.network.includes(":")
      ? [`echo 0 >/proc/sys/net/ipv6/conf/${interfaceName}/disable_ipv6`]
      : []),
  ];
}

/**
 * Shell text that sets the routes into the mesh when an interface comes up, if its carrier is in
 * use.
 */
export function routeAtUp(plan: MeshPlan, host: MeshMember, interfaceName: string): string {
  // In the same form as MeshRoutes sets them.
  const way = plan.network.includes(":") ? "proto static" : `src ${host.meshAddress}`;
  const file = `/etc/croft/mesh/${interfaceName}`;
  const routes = [plan.network, ...(host.services === undefined ? [] : [host.services])]
    .map((network) => `ip route replace ${network} dev ${interfaceName} ${way} metric "$metric"; `)
    .join("");
  return `[ ! -e ${file} ] || { read -r metric <${file}; ${routes}}`;
}
