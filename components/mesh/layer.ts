import { forwardingOf } from "../host/forwarding";
import type { Layer, PreparationOf } from "../layer";
import { endpointHostOf, hostsBehindEndpoint } from "./endpoint";
import { meshTopic } from "./health";
import { meshInterfaces, tincNetwork } from "./live/names";
import { interfaceOf, relaysOf } from "./plan";
import { type Carrier, meshSection } from "./schema";
import { dynamicDnsFaults, meshFindings, meshNetworks } from "./validate";

const packagesOf: Readonly<Record<Carrier, readonly string[]>> = {
  // Where the kernel has no WireGuard, wg-quick falls back to wireguard-go by itself.
  wireguard: ["wireguard-go", "wireguard-tools"],
  tinc: ["tinc"],
};

/**
 * A restart by needrestart would recreate the interface, which would also remove the pod network.
 */
const undisturbed = {
  "/etc/needrestart/conf.d/50-croft-mesh.conf": `$nrconf{override_rc}{qr(^(wg-quick\\@${meshInterfaces.wireguard}|tinc\\@${tincNetwork})\\.)} = 0;\n`,
};

export const prepareMesh: PreparationOf = (site, host) => {
  const { carriers, port, tincPort, endpoint } = site.mesh;
  const hasEndpoint = endpointHostOf(site)?.name === host.name;
  const mayRelay =
    relaysOf(site).some(({ name }) => name === host.name) ||
    (hasEndpoint && carriers.includes("wireguard") && hostsBehindEndpoint(site).length > 0);
  const tinc = carriers.includes("tinc") ? [tincPort] : [];
  return {
    packages: [
      ...carriers.flatMap((carrier) => packagesOf[carrier]),
      ...(hasEndpoint && endpoint?.dynamicDns ? ["ca-certificates", "inadyn"] : []),
    ],
    trustedInterfaces: carriers.map(interfaceOf),
    tcpPorts: tinc,
    udpPorts: [...tinc, ...(carriers.includes("wireguard") ? [port] : [])],
    files: undisturbed,
    ...(mayRelay ? { parameters: forwardingOf(site.mesh.network) } : {}),
  };
};

export const meshLayer: Layer = {
  section: meshSection,
  findings: meshFindings,
  networks: meshNetworks,
  preparation: prepareMesh,
  secrets: {
    dynamicDnsPassword:
      "Password or token for [dynamic DNS](../guides/remote-access.md). Cloudflare's must be able to edit the zone.",
  },
  secretFaults: dynamicDnsFaults,
  health: { mesh: meshTopic },
};
