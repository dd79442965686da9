import type { Host, Site } from "#inventory/site";
import { quote, shellScripts } from "#provider/shell-file";
import { nodeConstants } from "#components/kubernetes/live/shell";
import { localDirectory } from "../live/local-disk";
import { localVolumes } from "../local";
import { volumesDirectory } from "../plan";
import { declaredSizes, recordedPathsOn, recordsSizes, sharedSizeHosts } from "./plan";

/** The name of the service and of its timer. */
export const sizesUnit = "croft-volume-sizes";
export const sizesUnitPath = `/etc/systemd/system/${sizesUnit}.service`;
const scriptPath = "/usr/local/lib/croft/volume-sizes.sh";

/** Constants of sizes.sh, for every script that includes it. */
export const sizeConstants = {
  ...nodeConstants,
  // `status` measures a smaller tree anew.
  LARGE_ENTRIES: 10_000,
  LOCAL_DIRECTORY: localDirectory,
  SIZES_METRIC: "/var/lib/prometheus/node-exporter/croft-volumes.prom",
  SIZES_RECORD: "/run/croft-volume-sizes",
};

const script = shellScripts(__dirname, "sizes.sh", sizeConstants)("record_sizes");

export const sizesUnitText = `[Unit]
Description=Measurement of the sizes of volumes

[Service]
Type=oneshot
Nice=19
CPUSchedulingPolicy=batch
IOSchedulingClass=idle
TimeoutStartSec=4h
ExecStart=/bin/sh ${scriptPath}
`;

export const sizesTimerText = `[Unit]
Description=Hourly measurement of the sizes of volumes

[Timer]
OnActiveSec=10min
OnUnitInactiveSec=1h

[Install]
WantedBy=timers.target
`;

/** The script that the unit runs. */
export function renderSizesScript(site: Site, host: Host): string {
  const sizes = declaredSizes(site);
  // Only the alert needs these, since the local volume of a container has no claim in the cluster.
  const local = site.monitoring
    ? localVolumes(site).filter((volume) => volume.host === host.name)
    : [];
  const ofCharts = site.monitoring ? localVolumes(site).filter(({ release }) => release.chart) : [];
  const vars = {
    host: host.name,
    control_plane: host.roles.includes("control-plane") ? "yes" : "",
    shared: sharedSizeHosts(site).includes(host) ? volumesDirectory(site) : "",
    paths: recordedPathsOn(site, host).join("\n"),
    local_sizes: local
      .flatMap(({ claim }) => (sizes.has(claim) ? `${claim} ${sizes.get(claim)}` : []))
      .join("\n"),
    chart_locations: [...new Set(ofCharts.map((volume) => `local:${volume.host}`))].join(" "),
  };
  return [...Object.entries(vars).map(([name, value]) => `${name}=${quote(value)}`), script].join(
    "\n",
  );
}

/** By path; none for a host without the timer. */
export function renderSizesFiles(site: Site, host: Host): Record<string, string> {
  if (!recordsSizes(site, host)) return {};
  return { [scriptPath]: renderSizesScript(site, host), [sizesUnitPath]: sizesUnitText };
}
