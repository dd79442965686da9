import { parseAddress } from "#inventory/network";
import type { Host } from "#inventory/site";
import { quote, shellFile } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import { certificateLabel, certificateList, renewalFolder as folder } from "./live/certificates";
import type { WebPlan } from "./plan";
import { routerAnnotation as router, traefik } from "./render";

/** The Service that routes challenges to whichever control plane is requesting a certificate. */
const service = "certificates";

/** lego listens here, on that host's mesh address and only during the request. */
const port = 8406;

/**
 * Where lego's own release is unpacked. Debian's builds lack many DNS providers, Cloudflare among
 * them.
 */
export const legoFolder = "/usr/local/lib/croft/lego";

/** The DNS provider's variables; secret. */
export const variablesFile = "/etc/croft/dns-provider";

/**
 * That file, for `wildcard.sh`. @param variables with names that have passed `dnsVariableFaults`
 */
export function renderVariables(variables: Readonly<Record<string, string>>): string {
  const names = Object.keys(variables).sort();
  const lines = names.map((name) => `export ${name}=${quote(variables[name]!)}\n`);
  return `${lines.join("")}secrets=${quote(names.join(" "))}\n`;
}

/**
 * What `certificates.sh` reads, and the script itself, by path. None for a site with its own CA.
 */
export function renderRenewalFiles(
  { acme }: WebPlan,
  { meshAddress }: Host,
): Record<string, string> {
  if (acme === undefined) return {};
  const { server, email, authority, through, dns } = acme;
  const challenge: Record<string, string> = dns
    ? {
        lego: `${legoFolder}/lego`,
        provider: dns.provider,
        resolvers: dns.resolvers.join(","),
        variables: variablesFile,
      }
    : {
        front: bracketed(through),
        address: meshAddress,
        listen: bracketed(meshAddress),
        family: parseAddress(meshAddress)?.kind() === "ipv6" ? "IPv6" : "IPv4",
        port: String(port),
        namespace: traefik,
        service,
      };
  const settings = {
    server,
    email,
    ...challenge,
    accounts: "/var/lib/croft/acme",
    // In memory, since keys pass through it.
    work: "/run",
    label: certificateLabel,
    list: certificateList,
  };
  return {
    [`${folder}/certificates.sh`]: shellFile(__dirname, dns ? "wildcard.sh" : "certificates.sh"),
    ...(dns && { [`${folder}/renewal.sh`]: shellFile(__dirname, "certificates.sh") }),
    [`${folder}/settings`]: Object.entries(settings)
      .map(([name, value]) => `${name}=${quote(value)}\n`)
      .join(""),
    ...(authority === undefined ? {} : { [`${folder}/authority.pem`]: authority }),
  };
}

/** A long-running service that sleeps between renewals, so starting it never waits for one. */
export const renewalUnit = `[Unit]
Description=Renewal of the certificates of the site's pages
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/bin/sh ${folder}/certificates.sh
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/**
 * Routes HTTP-01 challenges for any hostname to the Service, which has no pods: `certificates.sh`
 * sets its endpoint.
 * @see doc.traefik.io, "Traefik & Kubernetes with Ingress", "Annotations"
 */
export function renderChallengeRoute({ pages }: WebPlan) {
  // The priority of other routes is the length of their rule. For a web app, which must rank lower,
  // that is the length of its hostname plus 27. For cert-manager's route to a challenge, which must
  // rank higher, it is the length plus at least 91.
  const priority = Math.max(90, ...pages.map(({ host }) => host.length + 28));
  const metadata = { name: service, namespace: traefik };
  const backend = { service: { name: service, port: { number: 80 } } };
  const path = { path: "/.well-known/acme-challenge/", pathType: "Prefix", backend };
  return {
    service: { metadata, spec: { ports: [{ port: 80 }] } },
    ingress: {
      metadata: {
        ...metadata,
        annotations: {
          [`${router}.entrypoints`]: "http",
          [`${router}.priority`]: String(priority),
          // It has no endpoints most of the time.
          "pulumi.com/skipAwait": "true",
        },
      },
      spec: { ingressClassName: traefik, rules: [{ http: { paths: [path] } }] },
    },
  };
}
