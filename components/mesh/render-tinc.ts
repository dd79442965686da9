import { tincNode } from "./live/names";
import type { TincFiles } from "./live/tinc-facts";
import {
  interfaceOf,
  keepaliveSeconds,
  type MeshMember,
  type MeshPair,
  type MeshPlan,
  type RoamingMember,
} from "./plan";
import { routeAtUp, settingsAtUp } from "./render-up";

/**
 * Where tinc's hooks record the nodes that it reaches, one file per node: tinc 1.0 cannot be
 * queried, and a change of the carrier needs that proof. Gone after a boot, like the connections.
 */
const reached = "/run/croft/tinc";

/**
 * tinc's files on a managed host, without peers and without the private key. Each peer has files of
 * its own, so that a reload is enough to add or remove one.
 *
 * @param publicKey PEM
 * @see tinc.conf(5)
 */
export function renderTincNode(plan: MeshPlan, host: MeshMember, publicKey: string): TincFiles {
  return {
    "tinc.conf": renderTincConf(host),
    "tinc-up": [
      "#!/bin/sh",
      `rm -rf ${reached}`,
      `mkdir -p ${reached}`,
      `ip link set dev "$INTERFACE" mtu ${plan.mtu} up`,
      ...settingsAtUp(plan, interfaceOf("tinc")),
      `ip address replace ${host.address} dev "$INTERFACE" noprefixroute`,
      routeAtUp(plan, host, interfaceOf("tinc")),
      `touch ${reached}/.started ${reached}/.loaded`,
      "",
    ].join("\n"),
    "tinc-down": `#!/bin/sh\nrm -rf ${reached}\n`,
    "host-up": `#!/bin/sh\ntouch "${reached}/$NODE"\n`,
    "host-down": `#!/bin/sh\nrm -f "${reached}/$NODE"\n`,
    ...renderHostFile(plan, host, "", publicKey),
  };
}

/** The files by which one host's tinc knows one other member. */
export function renderTincPeer(
  plan: MeshPlan,
  { peer, connectTo }: Pick<MeshPair, "peer" | "connectTo">,
  publicKey: string,
): TincFiles {
  const node = tincNode(peer.name);
  const route = `${peer.route} dev "$INTERFACE" metric 50`;
  return {
    ...renderHostFile(plan, peer, connectTo, publicKey),
    ...(connectTo === "" ? {} : { [`conf.d/${node}.conf`]: `ConnectTo = ${node}\n` }),
    // With two carriers, a roaming member may use either, and the hosts do not know which. tinc
    // knows when it is connected.
    ...(peer.reachableAt === "" && plan.carriers.length > 1
      ? {
          [`hosts/${node}-up`]: `#!/bin/sh\nip route replace ${route}\n`,
          [`hosts/${node}-down`]: `#!/bin/sh\nip route del ${route}\n`,
        }
      : {}),
  };
}

/**
 * Everything under /etc/tinc/<network>/ of a roaming member, the private key included.
 *
 * @param publicKeys of all members, by name
 */
export function renderTincRoaming(
  plan: MeshPlan,
  member: RoamingMember,
  privateKey: string,
  publicKeys: Readonly<Record<string, string>>,
): TincFiles {
  const up = [
    `ip link set dev "$INTERFACE" mtu ${plan.mtu} up`,
    `ip address replace ${member.address} dev "$INTERFACE"`,
  ];
  return Object.assign(
    {
      "tinc.conf": renderTincConf(member),
      "tinc-up": `#!/bin/sh\n${up.join("\n")}\n`,
      "rsa_key.priv": privateKey,
    },
    renderHostFile(plan, member, "", publicKeys[member.name]!),
    ...member.knows.map((known) =>
      renderTincPeer({ ...plan, carriers: ["tinc"] }, known, publicKeys[known.peer.name]!),
    ),
  ) as TincFiles;
}

function renderTincConf(member: MeshMember): string {
  return [
    `Name = ${tincNode(member.name)}`,
    `Interface = ${interfaceOf("tinc")}`,
    "AddressFamily = any",
    // A node may only claim the addresses that its file on this host gives it.
    "StrictSubnets = yes",
    `PingInterval = ${keepaliveSeconds}`,
    // tinc's default of 900 could keep a host disconnected for a quarter of an hour after a longer
    // outage.
    "MaxTimeout = 20",
    "Cipher = aes-256-cbc",
    "Digest = sha256",
    // tinc's default of 4 can be guessed; more than 12 would exceed WireGuard's overhead, which the
    // MTU is based on.
    "MACLength = 12",
    "",
  ].join("\n");
}

/**
 * @param reachableAt address to connect to; "" if the member connects first, and in its own file
 */
function renderHostFile(
  plan: MeshPlan,
  member: MeshMember,
  reachableAt: string,
  publicKey: string,
): TincFiles {
  return {
    [`hosts/${tincNode(member.name)}`]: [
      ...(reachableAt === "" ? [] : [`Address = ${reachableAt}`]),
      `Port = ${plan.tincPort}`,
      `Subnet = ${member.route}`,
      publicKey.trimEnd(),
      "",
    ].join("\n"),
  };
}
