import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { isNode } from "#inventory/site";
import { didYouMean } from "#inventory/suggest";
import { type Listener, tcp } from "#inventory/validate/contract";
import { rolesAdvice } from "#inventory/validate/roles";
import { ports } from "../../common/metrics-ports";
import { draftContainers, endsBecause, found } from "../../releases/validate/drafts";
import { exampleWebhook, heartbeatAlert, secretUrl } from "./alerts-schema";

export function monitoringListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  const runsGrafana = inventory.monitoring?.grafana === true && roles.includes("monitoring");
  return runsGrafana ? tcp("Grafana", ports.grafana) : [];
}

export function monitoringFindings(draft: Draft): Finding[] {
  return [
    ...roleFindings(draft),
    ...meterFindings(draft),
    ...metricsFindings(draft),
    ...Object.entries(draft.inventory.releases ?? {}).flatMap(([name, { chart, metrics } = {}]) =>
      found(["releases", name, "metrics"], chart && metrics && withoutMonitoring(draft)),
    ),
    ...clientFindings(draft),
    ...mailFindings(draft),
    ...ruleFindings(draft),
    ...webhookWarnings(draft),
  ];
}

function clientFindings({ inventory: { monitoring, releases = {} }, isRefused }: Draft): Finding[] {
  const names = Object.keys(releases);
  return (monitoring?.from ?? []).flatMap((name, index) =>
    found(
      ["monitoring", "from", index],
      name !== undefined &&
        !names.includes(name) &&
        !isRefused(["releases"]) &&
        !isRefused(["releases", name]) &&
        `${name} is not a release; ${names.length === 0 ? "remove it" : didYouMean(name, names)}`,
    ),
  );
}

/** Advice on giving a host the role `monitoring`; undefined if a host has it, or may have it. */
function roleAdvice(draft: Draft): string | undefined {
  const has = draft.hosts.some(({ roles }) => roles.includes("monitoring"));
  return has || !draft.rolesKnown
    ? undefined
    : rolesAdvice(draft, ["monitoring"], (host) => !isNode(host));
}

function roleFindings(draft: Draft): Finding[] {
  const advice = roleAdvice(draft);
  if (advice === undefined || draft.inventory.monitoring === undefined) return [];
  const reason = `no host has the role monitoring; give it to one, preferably outside the cluster that it monitors: ${advice}`;
  return [{ path: ["monitoring"], reason }];
}

/**
 * The fault of a field that is useless without monitoring; undefined if the site has it, or may
 * have it.
 */
function withoutMonitoring(draft: Draft): string | undefined {
  if (draft.inventory.monitoring !== undefined || draft.isRefused(["monitoring"])) return undefined;
  const role = roleAdvice(draft);
  return `there is no \`monitoring\` section, which this needs; add \`monitoring: {}\`${role ? ` and ${role}` : ""}, or remove this`;
}

/** Smart plugs of other kinds than `json` can still switch the host. */
function meterFindings(draft: Draft): Finding[] {
  return draft.hosts
    .filter(({ power }) => power?.kind === "json")
    .flatMap(({ name }) => found(["hosts", name, "power"], withoutMonitoring(draft)));
}

function metricsFindings(draft: Draft): Finding[] {
  return draftContainers(draft)
    .filter(({ config }) => config.metrics !== undefined)
    .flatMap(({ path, config }) =>
      found(
        [...path, "metrics"],
        endsBecause(config) === undefined
          ? withoutMonitoring(draft)
          : "is for containers that keep running; remove this",
      ),
    );
}

function mailFindings({ inventory }: Draft): Finding[] {
  const mail = inventory.monitoring?.alerts?.mail;
  return found(
    ["monitoring", "alerts", "mail", "tls"],
    mail?.tls === false &&
      mail.username !== undefined &&
      "would send the password unencrypted; remove this",
  );
}

function ruleFindings({ inventory }: Draft): Finding[] {
  return Object.keys(inventory.monitoring?.rules ?? {}).flatMap((name) =>
    found(
      ["monitoring", "rules", name],
      name === heartbeatAlert
        ? "is the name of the alert behind `alerts.heartbeat`; choose another name"
        : !/^[a-z]\w*$/i.test(name) &&
            "is not the name of an alert; rename it with letters, digits and _, like QueueLong",
    ),
  );
}

/**
 * Services that accept only their own JSON format, by host name. Alertmanager has other receivers
 * for them.
 */
const ownFormats = {
  Discord: /(^|\.)discord(app)?\.com$/,
  Pushover: /^api\.pushover\.net$/,
  Slack: /^hooks\.slack\.com$/,
};

/**
 * Only a warning, since the rest of such a site works. The URL holds a token, so the message does
 * not repeat it.
 */
function webhookWarnings({ inventory }: Draft): Finding[] {
  const webhook = inventory.monitoring?.alerts?.webhook;
  if (webhook === undefined || webhook === secretUrl) return [];
  return Object.entries(ownFormats)
    .filter(([, names]) => names.test(new URL(webhook).hostname))
    .map(([service]) => ({
      path: ["monitoring", "alerts", "webhook"],
      reason: `${service} does not accept Alertmanager's JSON, so no alert would be delivered; ${service === "Discord" ? "remove this, and write `discord: true` in its place" : `write the URL of a service that does, like ${exampleWebhook}`}`,
      warning: true,
    }));
}
