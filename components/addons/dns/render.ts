import { shellFile } from "#provider/shell-file";
import type { DnsPlan, DnsRecord, DnsServer } from "./plan";

export const dnsPaths = {
  configuration: "/etc/croft/dns/dnsmasq.conf",
  script: "/etc/croft/dns/serve.sh",
} as const;

/** By path. */
export function renderDnsFiles(plan: DnsPlan, server: DnsServer): Record<string, string> {
  return {
    [dnsPaths.configuration]: renderDnsmasq(plan, server),
    [dnsPaths.script]: shellFile(__dirname, "serve.sh"),
  };
}

/** @see dnsmasq(8) */
export function renderDnsmasq({ upstream, records }: DnsPlan, server: DnsServer): string {
  return [
    // Only these addresses, as soon as they exist: systemd-resolved has the port at 127.0.0.53, and
    // the mesh comes late at boot.
    "bind-dynamic",
    `listen-address=${server.address}`,
    `listen-address=${server.meshAddress}`,
    // dnsmasq drops TCP connections that arrive on other interfaces than it listens on, such as
    // those of a CoreDNS on this host.
    "interface=cni0",
    // /etc/hosts has the mesh's addresses, which the home network cannot reach.
    "no-hosts",
    "no-resolv",
    ...upstream.map((address) => `server=${address}`),
    "cache-size=10000",
    "local-ttl=60",
    ...records.flatMap(recordLines),
    "",
  ].join("\n");
}

export function recordLines({ name, addresses }: DnsRecord): string[] {
  return [
    "",
    ...addresses.map((address) => `host-record=${name},${address}`),
    // Otherwise a query for its IPv6 address is forwarded upstream: it finds the public one, or
    // hangs while the internet connection is down.
    `local=/${name}/`,
    // Names below it are not the site's.
    `server=/*.${name}/#`,
  ];
}

/** The unit restarts without limit: after a power cut, the router may be the last to come up. */
export function renderDnsUnit({ upstream }: DnsPlan): string {
  const command = upstream.length > 0 ? "/usr/sbin/dnsmasq" : `/bin/sh ${dnsPaths.script}`;
  return [
    "[Unit]",
    "Description=DNS server for the site's names",
    "After=network.target",
    "StartLimitIntervalSec=0",
    "",
    "[Service]",
    `ExecStart=${command} --keep-in-foreground --pid-file --user=dnsmasq --conf-file=${dnsPaths.configuration}`,
    "Restart=always",
    "RestartSec=2",
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    "",
  ].join("\n");
}
