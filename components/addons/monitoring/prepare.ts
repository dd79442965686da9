import type { PreparationOf } from "../../layer";
import { ports } from "../../common/metrics-ports";
import { daemonsOf } from "./daemons";

/** Timers of these collectors give the node exporter metrics on SMART, pending updates and reboots. */
const collectors = ["prometheus-node-exporter-collectors", "smartmontools"];

const collectorFiles = {
  // smartd comes with smartctl, and would fail on a host without disks that it knows. See smartd(8), --quit.
  "/etc/default/smartmontools": 'smartd_opts="--quit=never"\n',
  // The timer's own conditions leave out hosts with NVMe disks alone.
  "/etc/systemd/system/prometheus-node-exporter-smartmon.timer.d/10-croft.conf":
    "[Unit]\nConditionPathExistsGlob=|/dev/nvme*\n",
};

export const prepareMonitoring: PreparationOf = (site, host) => {
  const daemons = daemonsOf(site, host);
  const watches = host.roles.includes("monitoring");
  return {
    ...(watches ? { memoryMiB: site.monitoring?.grafana ? 768 : 512 } : {}),
    ...(watches && site.monitoring?.grafana && { privatePorts: [ports.grafana] }),
    packages: [
      ...daemons.flatMap(({ name, unitText }) => (unitText === undefined ? [name] : [])),
      ...(daemons.length > 0 ? collectors : []),
      ...(daemons.some(({ name }) => name.endsWith("-metrics")) ? ["socat"] : []),
    ],
    // A package starts its daemon at once, and with the packaged configuration it would listen on all addresses.
    files: Object.assign(
      {},
      ...daemons.map(({ files }) => files),
      site.monitoring && collectorFiles,
    ),
  };
};
