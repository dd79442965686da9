/** The integration tests that are too slow for CI, and so run in the suite. */

const backups = ["components/lifecycle", "components/backups", "components/volumes"];
const restores = [...backups, "commands/backup", "commands/restore"];
const operations = [...restores, "components/releases", "commands/move", "commands/rollback"];
const standIns = ["lab/plugins"];
const releases = [...standIns, "components/releases", "components/lifecycle", "charts"];

/** Each file, with the folders for whose changes `--changed` selects it. */
export const slowIntegrationTests: Readonly<Record<string, readonly string[]>> = {
  "artifacts/renovate": ["artifacts", "stacks", "commands/lock"],
  "components/backups/clock": backups,
  "components/backups/copy": restores,
  "components/lifecycle/large-backups": restores,
  "components/lifecycle/operations": operations,
  "components/lifecycle/pairs": operations,
  "components/lifecycle/partial-restores": restores,
  "components/lifecycle/paused-backups": restores,
  "components/lifecycle/repository-faults": restores,
  "components/lifecycle/restore-faults": restores,
  "components/mesh/mesh-leaver-engine": ["components/mesh", "provider"],
  "components/scripts/engine": ["components/scripts", "provider", "lab/plugins/command"],
  "components/web/root": ["components/web", "provider"],
  "plugins/chart-crds": releases,
  "plugins/chart-preview": releases,
  "plugins/engine-effects": [...standIns, "components/kubernetes", "components/volumes"],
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
  "provider/effect-warnings": ["provider", "components/partial-runs"],
  "provider/no-answer-engine": ["provider", "components/volumes"],
  "provider/offline": ["provider", "components/host"],
  "provider/ownership-engine": ["provider", "program", "components/host", "commands/backup"],
};
