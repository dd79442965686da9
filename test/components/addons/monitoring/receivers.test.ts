/**
 * The resources of receivers, rules and `metrics`. That they work is shown in test/commands/alert
 * and operation/logs-and-metrics.
 */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { renderAlertmanager } from "#components/addons/monitoring/receivers";
import type { Monitoring } from "#components/addons/monitoring/schema";
import { planContainers } from "#components/releases/containers/containers";
import { scrapedContainers } from "#components/addons/monitoring/targets";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf, everySecret, secretsOf } from "#test/support/datacentre";
import { record } from "#test/support/record";
import { host, smallSite } from "#test/support/site";

const mail = {
  to: ["me@example.org"],
  from: "home@example.org",
  server: "smtp.example.org:587",
  tls: true,
};
const receivers = {
  webhook: "secret",
  mail: { ...mail, username: "home" },
  telegram: { chat: 7, api: "https://api.telegram.org" },
  discord: true,
  heartbeat: "https://hc.example.org/ping",
} as const;

function recorded(more: Partial<Monitoring>, isSet = true) {
  const hosts = [...smallSite().hosts, host("watch", 31, ["monitoring"])];
  const site = smallSite({ hosts, monitoring: { keep: "1d", grafana: false, ...more } });
  const secrets = isSet ? everySecret((name) => `value-of-${name}`) : secretsOf({});
  return record(() => datacentreOf("small", { site, artifacts: everyArtifact(), secrets }).outputs);
}

test("each secret is in one file that only Prometheus's group reads, and in no other input", async () => {
  const { resources } = await recorded(receivers);
  const having = resources.filter(({ inputs }) => JSON.stringify(inputs).includes("value-of-"));
  expect(having.map(({ name, inputs }) => [name, inputs["content"]]).sort()).toEqual([
    ["monitoring-watch.discord", "value-of-alertDiscordUrl"],
    ["monitoring-watch.mail", "value-of-alertMailPassword"],
    [
      "monitoring-watch.telegram",
      "https://api.telegram.org/botvalue-of-alertTelegramToken/sendMessage",
    ],
    ["monitoring-watch.webhook", "value-of-alertWebhookUrl"],
  ]);
  for (const file of having)
    expect(file).toMatchObject({
      secrets: ["content"],
      inputs: { sensitive: true, owner: "root:prometheus", mode: "0640" },
    });
});

test("receivers without their secrets are refused, all at once", async () => {
  const { webhook, telegram } = receivers;
  await expect(recorded({ webhook, telegram, mail }, false)).rejects.toThrow(
    [
      "cannot be built:",
      `  monitoring.alerts.webhook: has no URL in the stack's configuration; run "npx croft secret set alertWebhookUrl"`,
      `  monitoring.alerts.telegram: has no bot token in the stack's configuration; run "npx croft secret set alertTelegramToken"`,
    ].join("\n"),
  );
});

// Broken by: any change to this text, which would restart the Alertmanager of every existing site.
test("a site with only a webhook has no routes", () => {
  expect(renderAlertmanager({ webhook: "https://ntfy.example.org/home" })).toBe(`route:
  receiver: home
  group_by:
    - alertname
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 3d
receivers:
  - name: home
    webhook_configs:
      - url: https://ntfy.example.org/home
`);
});

test.each([
  ["smtp.example.org:587", true, true],
  ["smtp.example.org:465", true, false],
  ["nas:25", false, false],
])("mail to %s with tls: %s requires STARTTLS: %s", (server, tls, require_tls) => {
  expect(parse(renderAlertmanager({ mail: { ...mail, server, tls } }))).toMatchObject({
    receivers: [
      { name: "home" },
      { name: "mail", email_configs: [{ smarthost: server, require_tls }] },
    ],
  });
});

test("Prometheus restarts with the owner's rules only after they have been checked", async () => {
  const rules = {
    Cold: { expr: "temperature < 0", for: "5m", summary: "It freezes", description: "" },
  };
  const { lookUp } = await recorded({ rules });
  const service = lookUp("croft:host:Service", "monitoring-watch.prometheus");
  expect(service.dependsOn).toContain("croft:monitoring:AlertRules monitoring-watch");
  expect(service.inputs["restartOn"]).toHaveProperty(["/etc/prometheus/croft/rules.yml"]);
});

test("a container that shares a pod is scraped in that pod", () => {
  const programs = planContainers({
    db: { image: "mariadb:11.8" },
    exporter: { image: "exporter:1", network: "db", metrics: { port: 9104 } },
  });
  const releases = [{ name: "wiki", namespace: "apps", programs, values: {}, pages: [] }];
  expect(scrapedContainers(smallSite({ releases }))).toEqual([
    {
      release: "wiki",
      container: "exporter",
      namespace: "apps",
      selector: { "app.kubernetes.io/instance": "wiki", "app.kubernetes.io/name": "db" },
      port: 9104,
      path: "/metrics",
    },
  ]);
});
