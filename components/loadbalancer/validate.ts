import { apiPort } from "../../inventory/api-port";
import {
  type ValidationContext,
  type InventoryLayer,
  type Listener,
  tcp,
} from "../../inventory/validate/contract";
import { networkAround } from "../../inventory/validate/networks";
import { hasTrafficToBalance } from "../../inventory/validate/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { contains, networkOf, parseAddress, parseNetwork } from "../../inventory/network";
import { virtualIpHosts } from "./virtual-ip-hosts";

export function loadBalancerListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  return roles.includes("load-balancer") && inventory.kubernetes !== undefined
    ? tcp("the Kubernetes API", apiPort)
    : [];
}

/** Faults of balancers, and of their virtual IP. */
export function loadBalancerFindings(draft: Draft, { layers }: ValidationContext): Finding[] {
  return [...idleFindings(draft), ...addressFindings(draft, layers)];
}

function idleFindings({ inventory, hosts, rolesKnown, isRefused }: Draft): Finding[] {
  const refused = isRefused(["web"]) || isRefused(["releases"]) || isRefused(["storage"]);
  if (!rolesKnown || hasTrafficToBalance(inventory) || refused) return [];
  return hosts
    .filter(({ roles }) => roles.includes("load-balancer") && roles.includes("control-plane"))
    .map((host) => ({
      path: ["hosts", host.name, "roles"],
      reason:
        "a control plane can only balance web apps, and there are none; remove the role load-balancer, or add a `web` section",
    }));
}

function addressFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const { inventory, hosts, rolesKnown } = draft;
  const text = inventory.kubernetes?.address;
  const address = parseAddress(text ?? "");
  if (text === undefined || address === undefined) return [];
  const finding = (reason: string) => [{ path: ["kubernetes", "address"], reason }];
  const owner = hosts.find((host) => host.address === text);
  if (owner !== undefined)
    return finding(`${text} is the address of hosts.${owner.name}; write a free one beside it`);
  const around = networkAround(draft, layers, text);
  if (around !== undefined)
    return finding(`${text} lies in ${around.label}; write a free address of the local network`);
  if (!rolesKnown) return [];
  const candidates = virtualIpHosts(hosts);
  if (candidates.length === 0)
    return finding(
      "no second host could take over the virtual IP; give the role load-balancer to two hosts at home, or remove this",
    );
  // The hosts' real network may be smaller. Each host checks that when it takes the virtual IP.
  const known = candidates.flatMap(
    (host) => parseNetwork(networkOf(`${host.address}/16`) ?? "") ?? [],
  );
  return known.length === 0 ||
    known.some((network) => network.address.kind() === "ipv4" && contains(network, address))
    ? []
    : finding(
        `${text} is in no network of ${candidates.map(({ name }) => name).join(", ")}; write a free address of theirs`,
      );
}
