import { posix } from "node:path";
import { planDns } from "../../components/addons/dns/plan";
import type { Route } from "../../components/addons/web/plan";
import { certificateFingerprint } from "../../components/addons/web/render-start-page";
import { folderAt } from "../../components/data/backups/live/places";
import { planBackups, stateBackupPlan } from "../../components/data/backups/plan";
import { planCopy } from "../../components/data/backups/plan-copy";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { bracketed } from "../../provider/text";

/** What the workstation has found out about one route. */
export interface LastMile {
  readonly route: Pick<Route, "host" | "path">;
  /** Where the site serves it. */
  readonly address: string;
  /** Why it cannot be reached there. */
  readonly failure: string | undefined;
  /** The answer of the workstation's resolver. */
  readonly resolved: string | undefined;
  /** Whether that leads to the site. */
  readonly resolves: boolean;
  /** The root certificate of the site's own CA. */
  readonly authority: string | undefined;
  readonly isTrusted: boolean;
}

/** The root certificate's file in the project. */
export const authorityFile = ({ name }: Site) => `${name}-ca.crt`;

/** The last lines of `croft up`. */
export function renderLastMile(site: Site, found: LastMile, platform: string): string {
  const { route, address, failure, authority } = found;
  const url = `https://${route.host}${route.path ?? ""}`;
  if (failure !== undefined)
    return `This workstation cannot open ${url} at ${address}: ${failure}.\n\`${command("status")}\` shows whether it works inside the site.`;
  const steps = [
    ...(found.resolves ? [] : [dnsStep(site, found)]),
    ...(found.isTrusted ? [] : [trustStep(site, platform)]),
  ];
  const left = ["", " One thing is left on your side:", " Two things are left on your side:"][
    steps.length
  ];
  const source = site.web?.startPage ? "that page" : authorityFile(site);
  return [
    `${url} is ready.${left}`,
    ...steps.map((lines, index) => `${index + 1}. ${lines.join("\n   ")}`),
    ...(authority === undefined
      ? []
      : [
          `Other devices get the root certificate from ${source}. Its SHA-256 fingerprint is\n  ${certificateFingerprint(authority)}`,
        ]),
  ].join("\n\n");
}

/** In place of the instructions, once they have been shown. */
export function renderReminder({ route, resolves, isTrusted }: LastMile): string {
  const ready = `https://${route.host}${route.path ?? ""} is ready.`;
  const left = [...(resolves ? [] : ["resolve its name"]), ...(isTrusted ? [] : ["trust its CA"])];
  if (left.length === 0) return ready;
  return `${ready} This workstation does not ${left.join(" or ")} yet; \`${command("up", "--full")}\` says what to do.`;
}

function dnsStep(site: Site, { route: { host }, address, resolved }: LastMile): string[] {
  const problem = resolved
    ? `${host} resolves to ${resolved}, where the site does not answer.`
    : `${host} does not resolve here yet.`;
  const servers = planDns(site)?.servers.map((server) => server.address);
  if (servers === undefined)
    return [
      problem,
      `Add \`dns: {}\` to the inventory, or point the name at ${address} in your own DNS server.`,
    ];
  return [
    problem,
    `In your router's DHCP settings, hand out ${servers.join(" and ")} for DNS, and reconnect this workstation.`,
    "Leave the router's own upstream servers as they are (docs/guides/dns.md).",
  ];
}

function trustStep(site: Site, platform: string): string[] {
  const file = authorityFile(site);
  const problem = "This workstation does not trust the site's CA yet.";
  return platform === "darwin"
    ? [
        `${problem} Run:`,
        `  sudo security add-trusted-cert -d -r trustRoot -k /Library/Keychains/System.keychain ${file}`,
      ]
    : [
        `${problem} On Debian and Ubuntu, run:`,
        `  sudo cp ${file} /usr/local/share/ca-certificates/ && sudo update-ca-certificates`,
        `Chrome and Firefox have their own stores, so import ${file} in their certificate settings too.`,
      ];
}

/**
 * All that docs/recovery/README.md needs from outside the site.
 * @param passphrase of the backups, or how to get it
 */
export function renderRecoveryNote(site: Site, passphrase: string): string[] {
  const plan = stateBackupPlan(planBackups(site));
  if (plan === undefined) return [];
  const { server, repository } = plan;
  const source = server
    ? `${server.user}@${bracketed(server.ssh ?? server.address)}:${posix.dirname(folderAt(repository))}`
    : repository;
  const bucket = planCopy(site)?.bucket;
  const region = bucket?.region ? ` --region ${bucket.region}` : "";
  return [
    "Write these down, and keep them away from this workstation and the site. docs/recovery/README.md needs all of them:",
    "  the passphrase of the stack",
    `  the passphrase of the backups: ${passphrase}`,
    `  a login to each machine${server ? "" : " and to the backup server"} that works without this workstation: a password, or a spare SSH key`,
    `  the command that brings back this folder: ${command("recover", source)}`,
    ...(bucket
      ? [
          `  the keys of the bucket, and the command for it: ${command("recover", `${bucket.endpoint}/${bucket.path}${region}`)}`,
        ]
      : []),
  ];
}
