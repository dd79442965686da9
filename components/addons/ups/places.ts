/**
 * NUT's configuration. It is not the packaged one: unattended upgrades may skip a package whose
 * files were changed, and with those files the package would generate and restart units for the
 * driver by itself.
 */
export const nutFolder = "/etc/nut/croft";

const scriptFolder = "/usr/local/lib/croft/ups";

export const scripts = {
  shutdown: `${scriptFolder}/shutdown.sh`,
  watch: `${scriptFolder}/watch.sh`,
  hold: `${scriptFolder}/hold-ceph.sh`,
  release: `${scriptFolder}/release-ceph.sh`,
  /**
   * systemd runs it when all processes have ended and the disks are read-only.
   * @see systemd-shutdown(8)
   */
  cut: "/usr/lib/systemd/system-shutdown/croft-ups",
};

export const units = {
  driver: "croft-ups-driver.service",
  server: "croft-ups-server.service",
  monitor: "croft-ups-monitor.service",
  watch: "croft-ups-watch.service",
  writing: "croft-ups-writing.socket",
  shutdown: "croft-ups-shutdown.service",
  recovery: "croft-ups-recovery.service",
};

/**
 * upsmon creates it when it starts a shutdown. It is in /run, so that no later shutdown finds it.
 */
export const powerDownFlag = "/run/croft-ups-power-down";

/** Exists from just before Ceph gets its flags until they are removed. */
export const heldMarker = "/var/lib/croft/ups-holds-ceph";

/** In the node exporter's folder for text files. */
export const metricsFile = "/var/lib/prometheus/node-exporter/croft-ups.prom";
