import { bracketed } from "#provider/text";
import type { DnsServer, PeerDnsPlan } from "./plan";
import { recordLines } from "./render";
import { peersPort } from "./servers";

export const peerDnsPaths = {
  configuration: "/etc/croft/dns/peers.conf",
  rules: "/etc/croft/dns/peers.nft",
} as const;

export const peerDnsUnitName = "croft-dns-peers.service";

const table = "inet croft_dns";

/**
 * By path. dnsmasq gives all clients the same answers, and pods ask at the mesh address too. So the
 * peers have a second one, and their queries are redirected to it. It passes all other names on to
 * the first.
 * @see dnsmasq(8), nft(8)
 */
export function renderPeerDnsFiles(
  { peers, records }: PeerDnsPlan,
  { address, meshAddress }: DnsServer,
): Record<string, string> {
  const ip = meshAddress.includes(":") ? "ip6" : "ip";
  const sources = peers.map((peer) => peer.meshAddress).join(", ");
  return {
    [peerDnsPaths.configuration]: [
      "bind-dynamic",
      `listen-address=${meshAddress}`,
      `port=${peersPort}`,
      "no-hosts",
      "no-resolv",
      `server=${address}`,
      "local-ttl=60",
      ...records.flatMap(recordLines),
      "",
    ].join("\n"),
    [peerDnsPaths.rules]: `add table ${table}
delete table ${table}
table ${table} {
  chain peers {
    type nat hook prerouting priority dstnat; policy accept;
    ${ip} saddr { ${sources} } ${ip} daddr ${meshAddress} meta l4proto { tcp, udp } th dport 53 dnat ${ip} to ${bracketed(meshAddress)}:${peersPort}
  }
}
`,
  };
}

/** nftables.service flushes all rules when it starts, so this one follows it. */
export const peerDnsUnit = `[Unit]
Description=DNS server for the peers of the mesh
After=network.target nftables.service
PartOf=nftables.service
StartLimitIntervalSec=0

[Service]
ExecStartPre=/usr/sbin/nft -f ${peerDnsPaths.rules}
ExecStart=/usr/sbin/dnsmasq --keep-in-foreground --pid-file --user=dnsmasq --conf-file=${peerDnsPaths.configuration}
ExecStopPost=-/usr/sbin/nft delete table ${table}
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
`;
