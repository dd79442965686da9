import type { Reader } from "#provider/kind";
import { inheritedHolder } from "../../data/lifecycle/lease";
import { unfinishedChanges } from "../../data/lifecycle/unfinished";
import type { UpgradePlan } from "../upgrade/inputs";

/**
 * Why a run must not start a release on its data. The command that has its Lease, and runs Pulumi
 * itself, has checked that.
 */
export async function halfWrittenRefusals(
  reader: Reader,
  { release, upgrade }: { readonly release: string; readonly upgrade: UpgradePlan },
  isStopped = false,
): Promise<string[]> {
  if (inheritedHolder(release) !== undefined) return [];
  const workers = upgrade.nodes.map(({ access }) => access);
  return unfinishedChanges(reader, workers, release, isStopped);
}
