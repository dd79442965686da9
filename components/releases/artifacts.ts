import { readFileSync } from "node:fs";
import { chartRow, sha256Of } from "../../artifacts/charts";
import { rowKey } from "../../artifacts/lock";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import type { ComponentFault } from "../refuse";

/** Published charts whose file in the project is not the locked one. */
export function chartFaults({ releases }: Site, { lock }: ArtifactSources): ComponentFault[] {
  return releases.flatMap(({ name, chart, published }) => {
    if (published === undefined) return [];
    const key = rowKey(chartRow(published));
    const locked = lock.find((row) => rowKey(row) === key);
    const path = `releases.${name}.chart`;
    if (locked === undefined) {
      const reason = `${key} has no hash in the lock file; add it with "${command("lock")}"`;
      return [{ path, reason }];
    }
    if (sha256Of(readFileSync(chart)) === locked.sha256) return [];
    const reason = `${chart} is not the locked file; delete it, and run "${command("lock")}"`;
    return [{ path, reason }];
  });
}
