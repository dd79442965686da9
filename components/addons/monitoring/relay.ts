import type { Host } from "#inventory/site";
import { bracketed } from "#provider/text";
import type { Daemon } from "./daemons";

/**
 * A unit that forwards connections from the mesh to a daemon that exposes its metrics only on localhost.
 * Its host needs socat.
 * @param whose "etcd"
 */
export function relay({ meshAddress }: Host, whose: string, port: number): Daemon {
  const family = meshAddress.includes(":") ? 6 : 4;
  const unitText = `[Unit]
Description=${whose}'s metrics for Prometheus

[Service]
DynamicUser=yes
ExecStart=/usr/bin/socat TCP${family}-LISTEN:${port},bind=${bracketed(meshAddress)},reuseaddr,fork TCP4:127.0.0.1:${port}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
  return { name: `croft-${whose.toLowerCase()}-metrics`, unitText, files: {} };
}
