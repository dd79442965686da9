import { readdirSync } from "node:fs";
import { join } from "node:path";
import { apiPort } from "#inventory/api-port";
import type { Host, Site } from "#inventory/site";
import { shellFile } from "#provider/shell-file";
import { clientPaths } from "../live/client-files";
import { fencingClient, fencingCommand, fencingFolder, patchLock, pauseFile } from "./places";

const source = join(__dirname, "croft_fencing");
const metricsFile = "/var/lib/prometheus/node-exporter/croft-failover.prom";

/** The Python package and its settings for a control plane, by path. */
export function renderFencingFiles(site: Site, host: Host): Record<string, string> {
  const filesystem = site.storage!.filesystem.name;
  const settings = {
    host: host.name,
    address: host.meshAddress,
    api_port: apiPort,
    mesh_network: site.mesh.network,
    filesystem,
    ceph_conf: clientPaths(filesystem).conf,
    ceph_client: fencingClient,
    ceph_keyring: clientPaths(filesystem).fencing_keyring,
    patch_lock: patchLock,
    pause_file: pauseFile,
  };
  const modules = readdirSync(source).filter((name) => name.endsWith(".py"));
  return Object.fromEntries([
    ...modules
      .sort()
      .map((name) => [`${fencingFolder}/croft_fencing/${name}`, shellFile(source, name)] as const),
    [`${fencingFolder}/settings.json`, `${JSON.stringify(settings, undefined, 2)}\n`],
  ]);
}

export const renderFailoverUnit = (afterSeconds: number): string => `[Unit]
Description=Automatic failover of pods on the CephFS

[Service]
WorkingDirectory=${fencingFolder}
ExecStart=${fencingCommand} watch ${afterSeconds} ${metricsFile}
ExecStopPost=/bin/rm -f ${metricsFile}
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
`;
