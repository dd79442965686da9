import { forwardingOf } from "../host/forwarding";
import type { NeedsOf } from "../layer";
import { meshInterfaces, tincNetwork } from "./live/names";
import { relaysOf } from "./plan";
import type { Carrier } from "./words";

const packagesOf: Readonly<Record<Carrier, readonly string[]>> = {
  // Where the kernel has no WireGuard, wg-quick falls back to wireguard-go by itself.
  wireguard: ["wireguard-go", "wireguard-tools"],
  tinc: ["tinc"],
};

/** A restart by needrestart would make the interface anew, and the pods' network would go with the old one. */
const undisturbed = {
  "/etc/needrestart/conf.d/50-croft-mesh.conf": `$nrconf{override_rc}{qr(^(wg-quick\\@${meshInterfaces.wireguard}|tinc\\@${tincNetwork})\\.)} = 0;\n`,
};

export const meshNeeds: NeedsOf = (site, host) => {
  const mayRelay = relaysOf(site).some(({ name }) => name === host.name);
  return {
    packages: site.mesh.carriers.flatMap((carrier) => packagesOf[carrier]),
    files: undisturbed,
    ...(mayRelay ? { parameters: forwardingOf(site.mesh.network) } : {}),
  };
};
