import { shellFile } from "../../provider/shell-file";
import { localPorts } from "../metrics-ports";
import type { Receivers } from "./alerts-schema";
import type { Daemon } from "./daemons";
import { proxiedReceivers, secretsFolder } from "./receivers";

const script = "/usr/local/lib/croft/alert-proxy.py";

const unitText = `[Unit]
Description=Adds secret URLs to Alertmanager's notifications

[Service]
User=prometheus
NoNewPrivileges=yes
ExecStart=/usr/bin/python3 ${script} ${localPorts.alertProxy} ${secretsFolder}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/**
 * Keeps secret URLs from Alertmanager; none on a site without any. Debian 12's Alertmanager 0.25 cannot read them from a file,
 * shows a webhook's URL to everybody who asks its API, and writes URLs with their tokens into the journal when a request fails.
 */
export function alertProxy(receivers: Receivers): Daemon[] {
  if (proxiedReceivers(receivers).length === 0) return [];
  const files = { [script]: shellFile(__dirname, "alert-proxy.py") };
  return [{ name: "croft-alert-proxy", unitText, files }];
}
