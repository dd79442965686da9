import { faultCases } from "../support/cases";

const section = (text: string) => ["\nreleases:\n", `\nmonitoring: ${text}\nreleases:\n`] as const;
const role = ["roles: [load-balancer]", "roles: [load-balancer, monitoring]"] as const;

export const cases = faultCases("monitoring", [
  {
    title: "a complete section",
    edits: [role, section("{ keep: 1y, alerts: { webhook: http://10.66.0.100:8080/a?b=c } }")],
    faults: [],
  },
  {
    title: "no monitoring host",
    edits: [section("{}")],
    faults: [
      "site.yaml:61:1 monitoring: no host has the role monitoring; give it to one, preferably outside the cluster that it monitors: write `roles: [load-balancer, monitoring]` in classes.gate",
    ],
  },
  {
    title: "a time that cannot be read, and a webhook without a scheme",
    edits: [role, section("{ keep: 3 months, alerts: { webhook: ntfy.sh/home } }")],
    faults: [
      'site.yaml:61:15 monitoring.keep: "3 months" is not a duration; write days, weeks or years, like 90d, 12w or 1y',
      "site.yaml:61:41 monitoring.alerts.webhook: ntfy.sh/home is not an HTTP or HTTPS URL; write one like https://ntfy.example.org/home?template=alertmanager",
    ],
  },
  {
    title: "a time without a unit",
    edits: [role, section("{ keep: 90 }")],
    faults: ["site.yaml:61:15 monitoring.keep: must be a string; write a line like `keep: 90d`"],
  },
  {
    title: "a time that Prometheus cannot count",
    edits: [role, section("{ keep: 300y }")],
    faults: ["site.yaml:61:15 monitoring.keep: 300y is too long; write up to 100y"],
  },
  {
    title: "SSH at Grafana's port",
    edits: [
      role,
      section("{ grafana: true }"),
      ["    address: 192.168.1.10", "    address: 192.168.1.10\n    port: 3000"],
    ],
    faults: ["site.yaml:16:5 hosts.gw.port: 3000 is taken by Grafana on gw; write another"],
  },
  {
    title: "Grafana with an invalid value",
    edits: [role, section("{ grafana: latest }")],
    faults: ["site.yaml:61:15 monitoring.grafana: must be true or false"],
  },
  {
    title: "smart plugs of each kind",
    edits: [
      role,
      section("{}"),
      [
        "    mesh: 10.66.0.11\n",
        "    mesh: 10.66.0.11\n    power: { kind: shelly, address: plug.lan }\n",
      ],
      [
        "    mesh: 10.66.0.12\n",
        "    mesh: 10.66.0.12\n    power: { kind: json, address: 192.168.1.61, page: meter/0, watts: power }\n",
      ],
    ],
    faults: [],
  },
  {
    title: "a meter without the section, and fields that belong to another kind",
    edits: [
      [
        "    mesh: 10.66.0.11\n",
        "    mesh: 10.66.0.11\n    power: { kind: tasmota, address: plug.lan, page: a }\n",
      ],
      [
        "    mesh: 10.66.0.12\n",
        "    mesh: 10.66.0.12\n    power: { kind: json, address: plug.lan, page: a }\n",
      ],
    ],
    faults: [
      "site.yaml:22:48 hosts.nas.power.page: belongs to `kind: json`; remove this",
      "site.yaml:29:5 hosts.den.power: is missing `watts`, which `kind: json` needs; add it like `watts: power`",
      "site.yaml:29:5 hosts.den.power: there is no `monitoring` section, which this needs; add `monitoring: {}` and write `roles: [load-balancer, monitoring]` in classes.gate, or remove this",
    ],
  },
  {
    title: "a webhook with a password, which no message repeats",
    edits: [role, section("{ alerts: { webhook: https://me:secret@ntfy.sh/home } }")],
    faults: [
      "site.yaml:61:25 monitoring.alerts.webhook: has a user or password, but an inventory holds no secrets; write secret",
    ],
  },
  {
    title: "every receiver, a rule and logs",
    edits: [
      role,
      section(`
  alerts:
    webhook: secret
    mail: { to: [me@example.org], from: home@example.org, server: "smtp.example.org:465", username: home }
    telegram: { chat: -100123 }
    discord: true
    heartbeat: https://hc.example.org/ping/home
  rules: { Cold: { expr: node_hwmon_temp_celsius < 0, summary: It freezes } }
  logs: { keep: 2w, size: 500Mi }`),
    ],
    faults: [],
  },
  {
    title: "a mail server without a port, and a recipient with a name",
    edits: [
      role,
      section(
        "{ alerts: { mail: { to: [Me <me@example.org>], from: a@b.org, server: smtp.example.org } } }",
      ),
    ],
    faults: [
      'site.yaml:61:38 monitoring.alerts.mail.to[0]: "Me <me@example.org>" is not a mail address; write one like me@example.org',
      "site.yaml:61:75 monitoring.alerts.mail.server: smtp.example.org is not a host and a port; write one like smtp.example.org:587",
    ],
  },
  {
    title: "a mail password without TLS",
    edits: [
      role,
      section(
        '{ alerts: { mail: { to: [a@b.org], from: a@b.org, server: "nas:25", username: a, tls: false } } }',
      ),
    ],
    faults: [
      "site.yaml:61:94 monitoring.alerts.mail.tls: would send the password unencrypted; remove this",
    ],
  },
  {
    title: "a rule with a bad name, and one with a bad duration",
    edits: [
      role,
      section(
        "{ rules: { too-hot: { expr: up, summary: a }, Up: { expr: up, summary: a, for: 5 min } } }",
      ),
    ],
    faults: [
      "site.yaml:61:24 monitoring.rules.too-hot: is not the name of an alert; rename it with letters, digits and _, like QueueLong",
      'site.yaml:61:87 monitoring.rules.Up.for: "5 min" is not a duration; write one like 30s, 10m, 2h or 1d',
    ],
  },
  {
    title: "logs with a size in another notation",
    edits: [role, section("{ logs: { size: 5GB } }")],
    faults: [
      "site.yaml:61:23 monitoring.logs.size: 5GB is not a size; write one like 500Mi or 5Gi",
    ],
  },
  {
    title: "metrics without monitoring",
    edits: [["\nreleases:\n", "\nreleases:\n  app: { image: app:1, metrics: { port: 9100 } }\n"]],
    faults: [
      "site.yaml:62:24 releases.app.metrics: there is no `monitoring` section, which this needs; add `monitoring: {}` and write `roles: [load-balancer, monitoring]` in classes.gate, or remove this",
    ],
  },
]);
