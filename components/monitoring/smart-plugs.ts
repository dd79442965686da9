import type { Host, Site } from "../../inventory/site";
import { shellFile } from "../../provider/shell-file";
import { bracketed } from "../../provider/text";
import { isMeter } from "./plan";
import { ports } from "../metrics-ports";
import type { Daemon } from "./daemons";

/**
 * Where each kind of socket tells its watts.
 * @see shelly-api-docs.shelly.cloud, Gen2, Switch.GetStatus; tasmota.github.io, Commands, Status 8
 */
const ways = {
  shelly: { page: "rpc/Switch.GetStatus?id=0", watts: "apower" },
  tasmota: { page: "cm?cmnd=Status%208", watts: "StatusSNS.ENERGY.Power" },
};

/** What `sockets.py` asks for the watts of each host, JSON. */
export function renderSmartPlugs({ hosts }: Site): string {
  const sockets = hosts.flatMap(({ name, power }) => {
    if (!isMeter(power)) return [];
    const { page, watts } = power.kind === "json" ? power : ways[power.kind];
    const url = `http://${bracketed(power.address)}/${page}`;
    return [[name, { url, path: watts.split(".") }] as const];
  });
  return `${JSON.stringify(Object.fromEntries(sockets), null, 2)}\n`;
}

const program = "/usr/local/lib/croft/sockets.py";
const list = "/etc/prometheus/croft/sockets.json";

/** The program that asks the sockets for Prometheus; none on a site without sockets. */
export function socketsReader(site: Site, { meshAddress }: Host): Daemon[] {
  if (!site.hosts.some(({ power }) => isMeter(power))) return [];
  const unitText = `[Unit]
Description=Watts of power sockets for Prometheus

[Service]
DynamicUser=yes
ExecStart=/usr/bin/python3 ${program} ${meshAddress} ${ports.power} ${list}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
  const files = {
    [program]: shellFile(__dirname, "smart-plugs.py"),
    [list]: renderSmartPlugs(site),
  };
  return [{ name: "croft-sockets", unitText, files }];
}
