import type { DynamicDns } from "./endpoint-schema";

export const dynamicDnsFile = "/etc/croft/dynamic-dns.conf";

/** The user and group that Debian's package creates. */
export const dynamicDnsUser = "debian-inadyn";

/** Between single quotes, libconfuse expands no variables. */
const quoted = (text: string) => `'${text.replace(/['\\]/g, "\\$&")}'`;

/** @see inadyn.conf(5) */
export function renderDynamicDns(hostname: string, account: DynamicDns, password: string): string {
  const [section, settings] = providerOf(account, password);
  const check = account.checkIp === undefined ? undefined : new URL(account.checkIp);
  const all: typeof settings = {
    ...settings,
    hostname,
    ...(check && {
      "checkip-server": check.host,
      "checkip-path": check.pathname,
      "checkip-ssl": String(check.protocol === "https:"),
    }),
  };
  const lines = Object.entries(all).map(([name, value]) => {
    const written = typeof value === "string" ? quoted(value) : `{ ${value.join(", ")} }`;
    return `  ${name} = ${written}`;
  });
  // inadyn does not retry a failed look-up of the zone. Other providers may take needless updates
  // for abuse.
  const forced = account.provider === "cloudflare" ? ["forced-update = 3600"] : [];
  return ["period = 300", ...forced, `${section} {`, ...lines, "}", ""].join("\n");
}

function providerOf(
  { provider, username = "" }: DynamicDns,
  password: string,
): [section: string, settings: Record<string, string | readonly string[]>] {
  if (provider === "cloudflare") return ["provider default@cloudflare.com", { username, password }];
  // inadyn sends the user name as the token, and demands a password that it does not use.
  if (provider === "duckdns")
    return ["provider default@duckdns.org", { username: password, password: "unused" }];
  const { host, pathname } = new URL(provider);
  return [
    "custom dyndns2",
    {
      username,
      password,
      "ddns-server": host,
      "ddns-path": `${pathname}?hostname=%h&myip=%i`,
      // By default, any response with "ok" in it would count as success.
      "ddns-response": ["good", "nochg"],
    },
  ];
}

const cache = "/run/croft-dynamic-dns";

const inadyn = `/usr/bin/inadyn --foreground --no-pidfile --cache-dir=${cache} --config=${dynamicDnsFile}`;

const updated = "/var/lib/croft-dynamic-dns/updated";

/**
 * inadyn also exits with 0 if it cannot reach the provider or find the zone, but it caches an
 * address only after an update.
 */
const confirmUpdate = `grep -qs . ${cache}/*.cache || { echo "error: the name was not updated; check mesh.dynamicDns and the network of this host"; false; }`;

/**
 * With a new configuration, the service starts only if an update succeeds, so a wrong password
 * fails `pulumi up` and is not sent again. Later failures may be the provider's own, and are
 * retried slowly.
 */
export const dynamicDnsUnit = `[Unit]
Description=Dynamic DNS for the mesh's endpoint
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
User=${dynamicDnsUser}
RuntimeDirectory=croft-dynamic-dns
StateDirectory=croft-dynamic-dns
ExecCondition=/bin/sh -c '[ ${updated} -nt ${dynamicDnsFile} ] || { timeout 60 ${inadyn} --once && { ${confirmUpdate}; } && touch ${updated}; }'
ExecStart=${inadyn}
Restart=always
RestartSec=5min

[Install]
WantedBy=multi-user.target
`;
