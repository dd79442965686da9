import { enforcer } from "../../kubernetes/policy-enforcer";

/** Number of the netfilter queue that the enforcer reads. */
export const queue = 98;

/** The enforcer's own nftables table. */
export const table = `inet ${enforcer.name}`;

/**
 * The enforcer filters only packets that leave a node's network stack, so a pod could connect to
 * every daemon of its own node, and through haproxy to the private web apps. This rule hands it
 * those connections too. It applies to all pods, so it lets them pass while the enforcer is down:
 * CoreDNS must reach the API.
 */
export const ownNodeRule = `INPUT -t mangle -i cni0 -m conntrack --ctstate NEW -j NFQUEUE --queue-num ${queue} --queue-bypass`;

/**
 * Every pod also has a link-local IPv6 address, which no policy knows, and at which the other pods
 * of its node reach it.
 */
export const linkLocalRule = "PREROUTING -t mangle -i cni0 -s fe80::/10 ! -p ipv6-icmp -j DROP";

export const unit = "croft-network-policies.service";

const crictl =
  "/usr/local/bin/crictl --config /dev/null --runtime-endpoint unix:///run/containerd/containerd.sock";

/**
 * Adds those rules. The enforcer leaves its table behind when its pod is deleted, which would drop
 * connections for ever, so the unit removes it when it stops. It stops the enforcer first: one that
 * is still wanted is started again by the kubelet, and only then writes its table again.
 */
export const unitText = `[Unit]
Description=Croft: packet filter rules for NetworkPolicies
After=containerd.service nftables.service
Before=kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/iptables --wait -I ${ownNodeRule}
ExecStart=/bin/sh -c '[ ! -e /proc/net/if_inet6 ] || ip6tables --wait -I ${ownNodeRule}'
ExecStart=/bin/sh -c '[ ! -e /proc/net/if_inet6 ] || ip6tables --wait -I ${linkLocalRule}'
ExecStop=-/bin/sh -c '${crictl} ps --quiet --name "^${enforcer.name}$$" | xargs -r ${crictl} stop'
ExecStop=-/usr/sbin/nft delete table ${table}
ExecStopPost=-/usr/sbin/iptables --wait -D ${ownNodeRule}
ExecStopPost=-/usr/sbin/ip6tables --wait -D ${ownNodeRule}
ExecStopPost=-/usr/sbin/ip6tables --wait -D ${linkLocalRule}

[Install]
WantedBy=multi-user.target
`;
