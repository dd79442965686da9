/** The integration tests that are too slow for CI, and so run in the suite. */

const backups = [
  "components/data/lifecycle",
  "components/data/recovery",
  "components/data/backups",
  "components/data/volumes",
];
const restores = [...backups, "commands/backup", "commands/restore"];
const operations = [...restores, "components/releases", "commands/move", "commands/rollback"];
const standIns = ["lab/plugins"];
const releases = [
  ...standIns,
  "components/releases",
  "components/data/lifecycle",
  "components/data/recovery",
  "charts",
];

/** Each file, with the folders for whose changes `--changed` selects it. */
export const slowIntegrationTests: Readonly<Record<string, readonly string[]>> = {
  "artifacts/renovate": ["artifacts", "stacks", "commands/lock"],
  "components/data/backups/clock": backups,
  "components/data/backups/copy": restores,
  "components/data/lifecycle/large-backups": restores,
  "components/data/lifecycle/operations": operations,
  "components/data/lifecycle/pairs": operations,
  "components/data/lifecycle/partial-restores": restores,
  "components/data/lifecycle/paused-backups": restores,
  "components/data/lifecycle/repository-faults": restores,
  "components/data/lifecycle/restore-faults": restores,
  "components/mesh/mesh-leaver-engine": ["components/mesh", "provider"],
  "components/scripts/engine": ["components/scripts", "provider", "lab/plugins/command"],
  "components/addons/web/root": ["components/addons/web", "provider"],
  "plugins/chart-crds": releases,
  "plugins/chart-preview": releases,
  "plugins/engine-effects": [...standIns, "components/kubernetes", "components/data/volumes"],
  "plugins/engine-helm-limits": releases,
  "plugins/engine-kubernetes": [...standIns, "components/kubernetes"],
  "plugins/engine-parallel-releases": releases,
  "plugins/engine-programs": [...releases, "sdk"],
  "plugins/objects": standIns,
  "plugins/release": standIns,
  "plugins/release-containers": releases,
  "plugins/release-interruptions": releases,
  "plugins/release-objects": releases,
  "plugins/release-records": releases,
  "plugins/release-upgrades": releases,
  "provider/effect-warnings": ["provider", "components/site/partial-runs"],
  "provider/no-answer-engine": ["provider", "components/data/volumes"],
  "provider/offline": ["provider", "components/host"],
  "provider/ownership-engine": ["provider", "program", "components/host", "commands/backup"],
};
