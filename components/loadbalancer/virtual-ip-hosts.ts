import type { Host } from "../../inventory/site";

/**
 * Hosts that the virtual IP may be on: the balancers at home if there are two, or else the control
 * planes there. None if no second one could take it over.
 */
export function virtualIpHosts<Some extends Pick<Host, "roles" | "facing">>(
  hosts: readonly Some[],
): readonly Some[] {
  const atHome = hosts.filter(({ facing }) => facing === "home");
  const controlPlanes = atHome.filter(({ roles }) => roles.includes("control-plane"));
  const balancers = atHome.filter(
    (host) => host.roles.includes("load-balancer") && !controlPlanes.includes(host),
  );
  return [balancers, controlPlanes].find((some) => some.length > 1) ?? [];
}
