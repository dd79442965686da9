import type { Host, Site } from "#inventory/site";
import { shellFile } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import { isMeter } from "./plan";
import { ports } from "../../common/metrics-ports";
import type { Daemon } from "./daemons";

/**
 * Where each kind of smart plug reports its power draw.
 * @see shelly-api-docs.shelly.cloud, Gen2, Switch.GetStatus; tasmota.github.io, Commands, Status 8
 */
const endpoints = {
  shelly: { page: "rpc/Switch.GetStatus?id=0", watts: "apower" },
  tasmota: { page: "cm?cmnd=Status%208", watts: "StatusSNS.ENERGY.Power" },
};

/**
 * The exporter's configuration, as JSON: the URL and field from which it reads each host's power
 * draw.
 */
export function renderSmartPlugs({ hosts }: Site): string {
  const plugs = hosts.flatMap(({ name, power }) => {
    if (!isMeter(power)) return [];
    const { page, watts } = power.kind === "json" ? power : endpoints[power.kind];
    const url = `http://${bracketed(power.address)}/${page}`;
    return [[name, { url, path: watts.split(".") }] as const];
  });
  return `${JSON.stringify(Object.fromEntries(plugs), null, 2)}\n`;
}

const script = "/usr/local/lib/croft/sockets.py";
const list = "/etc/prometheus/croft/sockets.json";

/**
 * The exporter that queries the smart plugs for Prometheus; none on a site without power metering.
 */
export function smartPlugExporter(site: Site, { meshAddress }: Host): Daemon[] {
  if (!site.hosts.some(({ power }) => isMeter(power))) return [];
  const unitText = `[Unit]
Description=Watts of power sockets for Prometheus

[Service]
DynamicUser=yes
ExecStart=/usr/bin/python3 ${script} ${meshAddress} ${ports.power} ${list}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
  const files = {
    [script]: shellFile(__dirname, "smart-plugs.py"),
    [list]: renderSmartPlugs(site),
  };
  return [{ name: "croft-sockets", unitText, files }];
}
