import type { Host } from "#inventory/site";
import { type Dashboard, dashboards, type Panel } from "./dashboards";
import { inMesh, ports } from "../../common/metrics-ports";

const source = { type: "prometheus", uid: "croft" };
const folder = "/etc/grafana/croft";

/** Holds the password of the user "admin". */
export const grafanaPassword = `${folder}/password`;

/**
 * Drop-in of Grafana's unit. Grafana itself reads the password only when it creates its database,
 * so each start resets it.
 * @see grafana.com, "Configure Grafana", "Variable expansion"; "Grafana CLI", "Reset admin
 * password"
 */
export function renderGrafanaUnit(): string {
  const home = "/usr/share/grafana";
  const data = "/var/lib/grafana";
  const reset =
    `${home}/bin/grafana cli --homepath ${home} --config /etc/grafana/grafana.ini` +
    ` --configOverrides cfg:default.paths.data=${data} admin reset-admin-password --password-from-stdin`;
  return `[Service]
RestartSec=5
Environment="GF_SECURITY_ADMIN_PASSWORD=$__file{${grafanaPassword}}"
Environment="GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH=${folder}/${dashboards[0]!.name}.json"
ExecStartPre=-/bin/sh -c 'test ! -e ${data}/grafana.db || ${reset} <${grafanaPassword}'
`;
}

/**
 * Files that Grafana reads when it starts, by path: the Prometheus data source and the dashboards.
 * @param more dashboards that only some sites have
 * @see grafana.com, "Provision Grafana"; "Dashboard JSON model"
 */
export function renderGrafana(host: Host, more: readonly Dashboard[] = []): Record<string, string> {
  const provisioning = "/etc/grafana/provisioning";
  const json = (value: object) => `${JSON.stringify(value, null, 1)}\n`;
  const url = `http://${inMesh(host, ports.prometheus)}`;
  return {
    // JSON is YAML too.
    [`${provisioning}/datasources/croft.yaml`]: json({
      apiVersion: 1,
      datasources: [{ name: "Croft", ...source, url, isDefault: true }],
    }),
    [`${provisioning}/dashboards/croft.yaml`]: json({
      apiVersion: 1,
      providers: [{ name: "Croft", folder: "Croft", options: { path: folder } }],
    }),
    ...Object.fromEntries(
      [...dashboards, ...more].map((dashboard) => [
        `${folder}/${dashboard.name}.json`,
        json(renderDashboard(dashboard)),
      ]),
    ),
  };
}

const choices = {
  host: {
    name: "host",
    label: "Host",
    type: "query",
    datasource: source,
    query: 'label_values(up{job="host"}, instance)',
    refresh: 1,
  },
  price: { name: "price", label: "Price of a kWh", type: "textbox", query: "0.30" },
};

export function renderDashboard({ name, title, choice, panels }: Dashboard): object {
  const places = placesOf(panels);
  return {
    uid: name,
    title,
    schemaVersion: 39,
    refresh: "1m",
    time: { from: "now-24h", to: "now" },
    templating: { list: choice === undefined ? [] : [choices[choice]] },
    panels: panels.map(({ title, unit, queries, as }, n) => ({
      id: n + 1,
      title,
      type: as === "number" ? "stat" : "timeseries",
      datasource: source,
      gridPos: places[n],
      fieldConfig: { defaults: { unit }, overrides: [] },
      targets: Object.entries(queries).map(([legendFormat, expr], n) => ({
        refId: String.fromCharCode(65 + n),
        datasource: source,
        expr,
        legendFormat,
      })),
    })),
  };
}

/**
 * From left to right and top to bottom on Grafana's 24 columns: numbers in thirds, time series in
 * halves.
 */
function placesOf(panels: readonly Panel[]): { x: number; y: number; w: number; h: number }[] {
  let [x, y, last] = [0, 0, 0];
  return panels.map(({ as }) => {
    const [w, h] = as === "number" ? [8, 4] : [12, 8];
    if (x + w > 24 || (last !== h && x > 0)) [x, y] = [0, y + last];
    const place = { x, y, w, h };
    [x, last] = [x + w, h];
    return place;
  });
}

/** Its APT repository, since Debian has no package. */
export const grafanaRepository = "https://apt.grafana.com";
