import { shellScripts } from "#provider/shell-file";
import {
  askedFor,
  hasTimedOut,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
  unknown,
} from "../../common/health-topic";
import { inMesh, ports } from "../../common/metrics-ports";
import { exampleWebhook, heartbeatAlert } from "./alerts-schema";
import type { Site } from "#inventory/site";
import { command } from "#inventory/suggest";
import { receiverNames } from "./receivers";

const text = shellScripts(__dirname, "health.sh")("report_body");

/** @see Alertmanager's API v2, gettableAlert */
interface Alert {
  readonly labels: { readonly alertname: string; readonly instance?: string };
  readonly annotations?: { readonly summary?: string; readonly description?: string };
  readonly status: { readonly state: string };
}

/** A note if alerts reach nobody. The heartbeat carries none. */
export function receiverNotes({ monitoring, volumes, hosts }: Site): Problem[] {
  if (receiverNames(monitoring ?? {}).some((name) => name !== "heartbeat")) return [];
  const receiver = `alerts: { webhook: "${exampleWebhook}" }`;
  const edit = monitoring
    ? `Add a receiver like \`${receiver}\` to \`monitoring\``
    : `Give ${volumes?.defaultHost ?? hosts[0]!.name} the role monitoring, and add a section like \`monitoring: { ${receiver} }\``;
  return [
    {
      subject: "alerts",
      problem: "there is no receiver, so nobody is told when a backup or a disk fails",
      advice: `${edit}. docs/guides/monitoring.md has the other receivers.`,
    },
  ];
}

/** Alertmanager repeats a failed notification each minute while its alert fires. */
const failuresWithin = (period: string) =>
  `/api/v1/query?query=${encodeURIComponent(`sum by (integration) (increase(alertmanager_notifications_failed_total[${period}])) > 0`)}`;

/** The kinds of receiver in the answer to that query, by the inventory's names. */
function failedReceivers(survey: Survey, question: string): string[] {
  const body = askedFor(survey, question)[0]?.facts["body"];
  if (body === undefined) return [];
  const { data } = JSON.parse(body) as { data: { result: { metric: { integration: string } }[] } };
  const webhooks = receiverNames(survey.site.monitoring!).filter(
    (name) => name === "webhook" || name === "heartbeat",
  );
  const names: Record<string, string> = { email: "mail", webhook: webhooks.join(" or ") };
  return data.result.map(({ metric }) => names[metric.integration] || metric.integration);
}

function judgeNotifications(survey: Survey, host: string) {
  const failing = failedReceivers(survey, "failing notifications");
  const earlier = failedReceivers(survey, "failed notifications").filter(
    (name) => !failing.includes(name),
  );
  const describe =
    (period: string) =>
    (receiver: string): Problem => ({
      subject: "alerts",
      problem: `notifications by ${receiver} have failed in the last ${period}`,
      advice: `\`journalctl -u prometheus-alertmanager -u croft-alert-proxy\` on ${host} says why, and \`${command("alert", "--test")}\` tries each receiver.`,
    });
  return { problems: failing.map(describe("five minutes")), notes: earlier.map(describe("day")) };
}

/** Alertmanager's. Without Prometheus it has none, which must not look like a healthy site. */
export const alertsTopic: Topic = {
  questions(site, host) {
    if (site.monitoring === undefined || !host.roles.includes("monitoring")) return {};
    const at = (port: number, path: string) => ({
      text,
      vars: { url: `http://${inMesh(host, port)}${path}` },
    });
    return {
      Prometheus: at(ports.prometheus, "/-/ready"),
      Alertmanager: at(ports.alertmanager, "/api/v2/alerts"),
      "failing notifications": at(ports.prometheus, failuresWithin("5m")),
      "failed notifications": at(ports.prometheus, failuresWithin("1d")),
    };
  },

  evaluate(survey) {
    const [watcher] = askedFor(survey, "Alertmanager");
    if (watcher === undefined) return unknown;
    const silent = ["Prometheus", "Alertmanager"].filter(
      (name) => askedFor(survey, name)[0]?.facts["body"] === undefined,
    );
    if (silent.length > 0) {
      const problem = `no answer from ${silent.join(" and ")} on ${watcher.host.name}`;
      const timeouts = silent.flatMap((name) => askedFor(survey, name)).filter(hasTimedOut);
      return {
        summary: problem,
        problems: [{ subject: "alerts", problem, timeouts, advice: repairAdvice(survey) }],
      };
    }
    const all = (JSON.parse(watcher.facts["body"]!) as Alert[]).filter(
      ({ labels }) => labels.alertname !== heartbeatAlert,
    );
    const firing = all.filter(({ status }) => status.state !== "suppressed");
    // These are reported as unreachable already, or declared `offline` or `stopped`.
    const away = survey.site.hosts
      .filter((candidate) => !survey.answered.some(({ host }) => host === candidate))
      .map(({ name }) => name);
    const { problems, notes } = judgeNotifications(survey, watcher.host.name);
    return {
      notes,
      summary: `${firing.length} firing, ${all.length - firing.length} silenced`,
      problems: firing
        .filter(
          ({ labels }) => labels.alertname !== "HostAway" || !away.includes(labels.instance ?? ""),
        )
        .map(({ labels, annotations }): Problem => ({
          subject: `alert ${labels.alertname}`,
          problem: annotations?.summary ?? "is firing",
          advice:
            annotations?.description ||
            `http://${inMesh(watcher.host, ports.alertmanager)}/ says more.`,
        }))
        .concat(problems),
    };
  },
};
