import type { Listener } from "./plan";

/**
 * haproxy.cfg without its servers, which come and go one by one. The host inserts those after the
 * line "# servers of" of their backend. It also puts the digest of the entire file into the
 * description, which shows what configuration a running process was started with.
 *
 * @param metrics address and port at which Prometheus scrapes it. @default none
 *
 * @see HAProxy 2.6 Configuration Manual, chapters 3 and 4
 */
export function renderBalancer(listeners: readonly Listener[], metrics?: string): string {
  const exporter = metrics === undefined ? [] : [renderMetrics(metrics)];
  return [head, ...exporter, ...listeners.map(renderListener)].join("\n");
}

/**
 * Drop-in that tells haproxy at each start whether the kernel has IPv6. On one that has booted with
 * `ipv6.disable=1`, it would not start with an address of that family.
 */
export const ipv6DropIn = {
  "20-croft-ipv6.conf": `[Service]
ExecStartPre=/bin/sh -c 'if [ -e /proc/net/if_inet6 ]; then echo HAS_IPV6=yes; fi >/run/croft-haproxy.env'
EnvironmentFile=-/run/croft-haproxy.env
`,
};

/**
 * "transparent", since haproxy may start before the mesh, and would not start at all without one of
 * its addresses.
 */
function renderMetrics(address: string): string {
  return `frontend metrics
    mode http
    bind ${address} transparent
    http-request use-service prometheus-exporter if { path /metrics }
    http-request deny
`;
}

const head = `global
    description croft @DIGEST@
    log stdout format raw daemon notice
    chroot /var/lib/haproxy
    user haproxy
    group haproxy
    stats socket /run/haproxy/admin.sock mode 660 level admin
    maxconn 4000
    # A watch on the API can last for days: without this each reload would leave one more old process behind.
    hard-stop-after 5m

defaults
    log global
    mode tcp
    option dontlognull
    timeout connect 5s
    # Who does not take a connection is not asked again before another one was.
    option redispatch 1
    timeout client 1m
    timeout server 1m
    # Watches, log streams and shells are silent for long once both sides have spoken.
    timeout tunnel 1h
`;

function renderListener(listener: Listener): string {
  const { name, port, itself, foreign } = listener;
  return [
    `frontend ${name}`,
    ...(listener.traffic === "http" ? ["    mode http"] : []),
    `    bind 0.0.0.0:${port}`,
    ".if defined(HAS_IPV6)",
    `    bind [::]:${port} v6only`,
    ".endif",
    // kube-proxy takes these connections first. While it has no rule for them, haproxy would
    // connect to itself in a loop.
    ...(itself === undefined ? [] : [`    tcp-request connection reject if { dst ${itself} }`]),
    ...(foreign === undefined ? [] : [renderForeign(foreign)]),
    ...(listener.traffic === "tcp" ? ["    option clitcpka"] : []),
    `    default_backend ${name}`,
    "",
    `backend ${name}`,
    ...backendOptions[listener.traffic],
    `    # servers of ${name}`,
    "",
  ].join("\n");
}

/**
 * The provider's network has private addresses too, so such clients are passed on with IPv4's dummy
 * address (RFC 7600). The firewall lets only members of the mesh connect to the mesh address.
 */
function renderForeign({ networks, exceptAt }: NonNullable<Listener["foreign"]>): string {
  return `    tcp-request connection set-src ipv4(192.0.0.8) if { src ${networks.join(" ")} } !{ dst ${exceptAt} }`;
}

/**
 * A server is taken out after 2 failed checks, some 4 seconds, and put back after 2 successful
 * ones.
 */
const check = "check inter 2s fall 2 rise 2";

const backendOptions: Readonly<Record<Listener["traffic"], readonly string[]>> = {
  api: [
    "    balance leastconn",
    "    option httpchk",
    "    http-check send meth GET uri /readyz ver HTTP/1.1 hdr Host kubernetes",
    "    http-check expect status 200",
    // By default, an answer may take only one interval. Busy servers would then all be taken out,
    // and get busier when their clients reconnect. A dead host still fails after one interval,
    // since it accepts no connection.
    "    timeout check 10s",
    // The check only tests whether the server is ready. Its certificate is verified by the clients,
    // since TLS is passed through. Connections to a server that goes down are cut; otherwise a
    // watch would wait an hour for a dead host.
    `    default-server ${check} check-ssl verify none on-marked-down shutdown-sessions`,
  ],
  http: [
    "    mode http",
    "    balance roundrobin",
    "    option forwardfor",
    `    default-server ${check}`,
  ],
  tls: ["    balance leastconn", `    default-server ${check}`],
  tcp: [
    "    balance leastconn",
    // A shell or a database's client may be silent for hours. Keepalives find those that are gone.
    "    option srvtcpka",
    "    timeout tunnel 7d",
    // At kube-proxy's port: brokers and mail servers log each empty connection, and sshd locks out
    // their source.
    `    default-server ${check} port 10256`,
  ],
  ingress: ["    balance leastconn", `    default-server ${check} send-proxy-v2`],
  // Only connects, since a gateway logs every request, and opens its port when it can serve.
  objects: [
    "    balance leastconn",
    `    default-server ${check} on-marked-down shutdown-sessions`,
  ],
};
