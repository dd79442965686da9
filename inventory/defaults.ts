/** Defaults of an inventory. The schema, and so the documentation, take them from here. */
export const defaults = {
  sshPort: 22,
  meshPort: 51820,
  /** Assigned to tinc by IANA. */
  tincPort: 655,
  user: "root",
  state: "present",
  facing: "home",
  lock: "artifacts/lock.yaml",
  timeServers: [
    "0.debian.pool.ntp.org",
    "1.debian.pool.ntp.org",
    "2.debian.pool.ntp.org",
    "3.debian.pool.ntp.org",
  ],
} as const;

/**
 * The value of `defaults`, which names the inventory's format. Another default for any field needs
 * another year.
 */
export const defaultsYear = 2027;
