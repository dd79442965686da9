import { type Listener, tcp } from "../../inventory/checks/contract";
import { rolesAdvice } from "../../inventory/checks/roles";
import type { Draft, DraftHost } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { isNode } from "../../inventory/site";
import type { LayerRules, PreparationOf } from "../layer";
import { ports } from "./plan";
import { programsOf } from "./programs";
import { exampleWebhook } from "./words";

function monitoringListeners({ inventory }: Draft, { roles }: DraftHost): Listener[] {
  const shows = inventory.monitoring?.grafana === true && roles.includes("monitoring");
  return shows ? tcp("Grafana", ports.grafana) : [];
}

function monitoringFindings(draft: Draft): Finding[] {
  return [...watcherFindings(draft), ...socketFindings(draft), ...webhookWarnings(draft)];
}

/** How a host gets the role; undefined if one has it, or may have. */
function watcherAdvice(draft: Draft): string | undefined {
  const has = draft.hosts.some(({ roles }) => roles.includes("monitoring"));
  return has || !draft.rolesKnown
    ? undefined
    : rolesAdvice(draft, ["monitoring"], (host) => !isNode(host));
}

function watcherFindings(draft: Draft): Finding[] {
  const advice = watcherAdvice(draft);
  if (advice === undefined || draft.inventory.monitoring === undefined) return [];
  const reason = `no host has the role monitoring; give it to one, preferably outside the cluster that it watches: ${advice}`;
  return [{ path: ["monitoring"], reason }];
}

/** A socket of another kind can be switched as well, which needs no monitoring. */
function socketFindings(draft: Draft): Finding[] {
  const { inventory, hosts, isRefused } = draft;
  if (inventory.monitoring !== undefined || isRefused(["monitoring"])) return [];
  const role = watcherAdvice(draft);
  const reason = `there is no \`monitoring\` section, which this needs; add \`monitoring: {}\`${role ? ` and ${role}` : ""}, or remove this`;
  return hosts
    .filter(({ power }) => power?.kind === "json")
    .map(({ name }) => ({ path: ["hosts", name, "power"], reason }));
}

/** Services that take only JSON of their own, by their host names. Alertmanager has other receivers for them. */
const ownFormats = {
  Discord: /(^|\.)discord(app)?\.com$/,
  Pushover: /^api\.pushover\.net$/,
  Slack: /^hooks\.slack\.com$/,
};

/** No fault, since all else of such a site works. The URL holds a token, so the message does not repeat it. */
function webhookWarnings({ inventory }: Draft): Finding[] {
  const webhook = inventory.monitoring?.alerts?.webhook;
  if (webhook === undefined) return [];
  return Object.entries(ownFormats)
    .filter(([, names]) => names.test(new URL(webhook).hostname))
    .map(([service]) => ({
      path: ["monitoring", "alerts", "webhook"],
      reason: `${service} does not take Alertmanager's JSON, so alerts would reach nobody; write the URL of a service that does, like ${exampleWebhook}`,
      warning: true,
    }));
}

/** Timers of these collectors tell the node exporter about SMART, pending updates and reboots. */
const collectors = ["prometheus-node-exporter-collectors", "smartmontools"];

const collectorFiles = {
  // smartd comes with smartctl, and would fail on a host without disks that it knows. See smartd(8), --quit.
  "/etc/default/smartmontools": 'smartd_opts="--quit=never"\n',
  // The timer's own conditions leave out hosts with NVMe disks alone.
  "/etc/systemd/system/prometheus-node-exporter-smartmon.timer.d/10-croft.conf":
    "[Unit]\nConditionPathExistsGlob=|/dev/nvme*\n",
};

const preparation: PreparationOf = (site, host) => {
  const programs = programsOf(site, host);
  const watches = host.roles.includes("monitoring");
  return {
    ...(watches ? { memoryMiB: site.monitoring?.grafana ? 768 : 512 } : {}),
    packages: [
      ...programs.flatMap(({ name, unitText }) => (unitText === undefined ? [name] : [])),
      ...(programs.length > 0 ? collectors : []),
      ...(programs.some(({ name }) => name.endsWith("-metrics")) ? ["socat"] : []),
    ],
    // A package starts its program at once: with its own files, it would listen on all addresses.
    files: Object.assign(
      {},
      ...programs.map(({ files }) => files),
      site.monitoring && collectorFiles,
    ),
  };
};

export const monitoringRules: LayerRules = {
  findings: monitoringFindings,
  listeners: monitoringListeners,
  preparation,
};
