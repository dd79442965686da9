import ipaddr from "ipaddr.js";

/**
 * Tells a node's container runtime how to connect pods to the network. Flannel's init container
 * writes it, and Croft only restores it: before flannel runs, it would make a node Ready that
 * cannot start a pod yet.
 */
export const cniFile = "/etc/cni/net.d/10-flannel.conflist";

/**
 * What flannel writes once it has come up: "FLANNEL_SUBNET=10.244.1.1/24" and so on. Gone after a
 * reboot.
 */
export const subnetFile = "/run/flannel/subnet.env";

/**
 * A node's pod CIDRs in flannel's notation, which uses the first host address of each.
 * @param podNetworks "10.244.6.0/24", as the API returns them
 */
export function flannelSubnets(podNetworks: readonly string[]): string[] {
  return podNetworks.map((network) => {
    const [base, length] = ipaddr.parseCIDR(network);
    const bytes = base.toByteArray();
    bytes[bytes.length - 1]! += 1;
    return `${ipaddr.fromByteArray(bytes).toString()}/${length}`;
  });
}
