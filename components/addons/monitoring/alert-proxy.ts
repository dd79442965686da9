import { shellFile } from "#provider/shell-file";
import { localPorts } from "../../common/metrics-ports";
import type { Receivers } from "./alerts-schema";
import type { Daemon } from "./daemons";
import { ntfyUrl, proxiedReceivers, secretsFolder } from "./receivers";

const script = "/usr/local/lib/croft/alert-proxy.py";
const topicFile = "/etc/prometheus/croft/ntfy-url";

const renderUnit = (args: readonly string[]) => `[Unit]
Description=Forwards Alertmanager's notifications

[Service]
User=prometheus
NoNewPrivileges=yes
ExecStart=/usr/bin/python3 ${script} ${args.join(" ")}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/**
 * Writes the messages for ntfy, and keeps secret URLs from Alertmanager. Debian 12's Alertmanager 0.25 cannot read them from a file,
 * shows a webhook's URL to everybody who asks its API, and writes URLs with their tokens into the journal when a request fails.
 */
export function alertProxy(receivers: Receivers): Daemon[] {
  if (proxiedReceivers(receivers).length === 0) return [];
  const topic = ntfyUrl(receivers);
  const files = {
    [script]: shellFile(__dirname, "alert-proxy.py"),
    ...(topic && { [topicFile]: topic }),
  };
  const unitText = renderUnit([
    String(localPorts.alertProxy),
    secretsFolder,
    ...(topic ? [topicFile] : []),
  ]);
  return [{ name: "croft-alert-proxy", unitText, files }];
}
