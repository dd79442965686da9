/**
 * What a read returns for a healthy resource. These are also the declared values of the inputs, on
 * every site.
 */
export const settled = {
  cluster: {
    serving: "monitors and managers",
    orchestrator: "cephadm",
    managerPool: "with the default copies",
  },
  directory: { rights: "as made" },
  host: { maintenance: false, adminFiles: "in place", units: "enabled" },
  image: { user: "known to the host" },
  metrics: { served: "http://127.0.0.1:9283/" },
  mount: {
    mounted: true,
    pods: "on this mount",
    enabled: true,
    files: "as declared",
    watchdog: "as declared",
    fence: "none",
  },
} as const;
