import type { SshApi } from "../../components/kubernetes/live/api/ssh";
import type { Values } from "../../components/releases/render/values";
import type { Release } from "../../components/releases/schema";
import { majorOf } from "../../components/releases/upgrade/postgres/layout";
import { databasesIn, updateAdvice } from "../../components/releases/upgrade/postgres/plan";
import { checkConversion, perform } from "../../components/releases/upgrade/postgres/steps";
import type { Versions } from "../../components/releases/upgrade/versions";
import type { Dialogue } from "../run";
import { scratchNamespace } from "./plan";

/**
 * Converts the restored data of each PostgreSQL that is declared with a higher major version.
 * @param values of the copy @param recorded by the backup @throws Error with the cause of a failure
 */
export async function convertCopy(
  cluster: SshApi,
  { name: release, namespace }: Release,
  values: Values,
  recorded: Versions,
  { say }: Dialogue,
): Promise<void> {
  const named = { release, namespace: scratchNamespace(release) };
  const report = (text: string) => say(`  ${text}`);
  for (const to of databasesIn(values)) {
    const image = recorded[to.container] ?? "";
    const from = { image, major: majorOf(image) ?? to.major, folder: undefined };
    if (from.major >= to.major) continue;
    if (to.folder === undefined)
      throw new Error(
        `${to.container} would not use its volume; ${updateAdvice(release, { from, to })}`,
      );
    const task = await checkConversion(cluster, named, { from, to }, { ...to, namespace }, report);
    if (task === undefined) continue;
    const begun = Date.now();
    await perform(cluster, named, task, report);
    report(
      `The conversion of ${to.container} from ${from.major} to ${to.major} took ${Math.round((Date.now() - begun) / 1000)} s.`,
    );
  }
}
