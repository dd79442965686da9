/**
 * A stored state may have a chart that Helm has waited for, although it has no hook that needs
 * this. Its `skipAwait` changes only with its next edit. On its own, that input would make Helm
 * upgrade the release, and perhaps generate another password.
 */
import { mask } from "../../provider/ssh/mask";
import { sha256 } from "../../provider/text";
import type { ReleaseObjectsInputs } from "../releases/kinds/release-objects/resource";
import type { ChartInputs } from "../releases/live/chart/render";
import { leavesOf } from "../releases/upgrade/versions";

type Declaration = Pick<ReleaseObjectsInputs, "values" | "versions">;

/** The state has it in plain text, so no secret goes into it. */
export function declarationDigest(
  { values, versions }: Declaration,
  secrets: readonly string[],
): string {
  const leaves = Object.entries(leavesOf({ values, versions }, ""))
    .map(([path, value]) => `${path}=${mask(String(value), secrets)}`)
    .sort();
  return sha256(JSON.stringify(leaves)).slice(0, 16);
}

/**
 * For the inputs and the outputs of its ReleaseObjects. The digest is empty unless the chart was
 * taken over from such a state.
 */
export function takenOverAs(stored: ReleaseObjectsInputs): { takenOverAs: string } {
  if (stored.takenOverAs !== undefined) return { takenOverAs: stored.takenOverAs };
  const chart: Partial<ChartInputs> | false = stored.chart;
  const isEarlier = chart && chart.helmWaits === undefined;
  return { takenOverAs: isEarlier ? declarationDigest(stored, chart.secrets ?? []) : "" };
}
