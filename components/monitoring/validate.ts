import { type LayerValidation, type Listener, tcp } from "../../inventory/validate/contract";
import { rolesAdvice } from "../../inventory/validate/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { isNode } from "../../inventory/site";
import { ports } from "../metrics-ports";
import { exampleWebhook } from "./schema";

function monitoringListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  const runsGrafana = inventory.monitoring?.grafana === true && roles.includes("monitoring");
  return runsGrafana ? tcp("Grafana", ports.grafana) : [];
}

function monitoringFindings(draft: Draft): Finding[] {
  return [...roleFindings(draft), ...meterFindings(draft), ...webhookWarnings(draft)];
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

/** A `json` meter is useless without monitoring. Smart plugs of other kinds can still switch the host. */
function meterFindings(draft: Draft): Finding[] {
  const { inventory, hosts, isRefused } = draft;
  if (inventory.monitoring !== undefined || isRefused(["monitoring"])) return [];
  const role = roleAdvice(draft);
  const reason = `there is no \`monitoring\` section, which this needs; add \`monitoring: {}\`${role ? ` and ${role}` : ""}, or remove this`;
  return hosts
    .filter(({ power }) => power?.kind === "json")
    .map(({ name }) => ({ path: ["hosts", name, "power"], reason }));
}

/** Services that accept only their own JSON format, by host name. Alertmanager has other receivers for them. */
const ownFormats = {
  Discord: /(^|\.)discord(app)?\.com$/,
  Pushover: /^api\.pushover\.net$/,
  Slack: /^hooks\.slack\.com$/,
};

/** Only a warning, since the rest of such a site works. The URL holds a token, so the message does not repeat it. */
function webhookWarnings({ inventory }: Draft): Finding[] {
  const webhook = inventory.monitoring?.alerts?.webhook;
  if (webhook === undefined) return [];
  return Object.entries(ownFormats)
    .filter(([, names]) => names.test(new URL(webhook).hostname))
    .map(([service]) => ({
      path: ["monitoring", "alerts", "webhook"],
      reason: `${service} does not accept Alertmanager's JSON, so no alert would be delivered; write the URL of a service that does, like ${exampleWebhook}`,
      warning: true,
    }));
}

export const monitoringValidation: LayerValidation = {
  findings: monitoringFindings,
  listeners: monitoringListeners,
};
