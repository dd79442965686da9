import { inMesh, ports } from "../../../components/metrics-ports";
import { exampleWebhook, heartbeatAlert } from "../../../components/monitoring/alerts-schema";
import {
  askedFor,
  hasTimedOut,
  type Problem,
  repairAdvice,
  type Topic,
  unknown,
} from "../../../components/health/topic";
import { receiverNames } from "../../../components/monitoring/receivers";
import type { Site } from "../../../inventory/site";
import { statusScript } from "../script";

const text = statusScript("report_body");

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
      advice: `${edit}. docs/monitoring.md has the other receivers.`,
    },
  ];
}

/** Alertmanager's. Without Prometheus it has none, which must not look like a healthy site. */
export const alerts: Topic = {
  questions(site, host) {
    if (site.monitoring === undefined || !host.roles.includes("monitoring")) return {};
    const at = (port: number, path: string) => ({
      text,
      vars: { url: `http://${inMesh(host, port)}${path}` },
    });
    return {
      Prometheus: at(ports.prometheus, "/-/ready"),
      Alertmanager: at(ports.alertmanager, "/api/v2/alerts"),
    };
  },

  judge(survey) {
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
      .filter((one) => !survey.answered.some(({ host }) => host === one))
      .map(({ name }) => name);
    return {
      summary: `${firing.length} firing, ${all.length - firing.length} silenced`,
      problems: firing
        .filter(
          ({ labels }) => labels.alertname !== "HostAway" || !away.includes(labels.instance ?? ""),
        )
        .map(({ labels, annotations }) => ({
          subject: `alert ${labels.alertname}`,
          problem: annotations?.summary ?? "is firing",
          advice:
            annotations?.description ||
            `http://${inMesh(watcher.host, ports.alertmanager)}/ says more.`,
        })),
    };
  },
};
