import type { Unavailable } from "../../inventory/twin/substitutes";
import { hostFacts, virtualIpIn } from "../../lab/twin/inventory";
import { renderOverlay } from "../../lab/twin/overlay";
import { planTwin } from "../../lab/twin/plan";
import { twinServices } from "../../lab/twin/service-addresses";
import { hostKey } from "./stacks";

/** The overlay that the lab writes for an inventory, in the network 10.77.0.0/24. */
export function twinOverlay(inventory: string, unavailable: Unavailable = {}): string {
  const plan = planTwin("lab", hostFacts(inventory), "/disks");
  const keys = new Map(plan.hosts.map(({ name }) => [name, hostKey(name)]));
  const services = twinServices(inventory, plan.hosts[0]?.address);
  const mirror = { lock: "/lock.yaml", http: "http://10.77.0.1:1", registry: "http://10.77.0.1:2" };
  return renderOverlay(
    plan,
    keys,
    "amd64",
    virtualIpIn(inventory),
    { ...mirror, unavailable },
    services,
  );
}
