/** Deletes archives, also from a repository that has reached its reserve. */
import { backupConstants, folderAt } from "../../components/data/backups/live/places";
import { serverScript } from "../../components/data/backups/live/server";
import { planBackups, presentServers } from "../../components/data/backups/plan";
import { planReleaseBackups } from "../../components/data/backups/plan-releases";
import { runWatched } from "../../components/data/lifecycle/watchdog";
import { type Reader, readerVars } from "../../components/data/recovery/readers";
import type { Site } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import type { SiteContext } from "../site";

const script = shellScripts(__dirname, "prune.sh", backupConstants);

/**
 * The repositories that present hosts write to. That of the releases is last: its list waits for a
 * running backup, whose parts in the lists before would otherwise seem unused.
 */
export function writtenRepositories(site: Site): Reader[] {
  const { by, borrowed } = planReleaseBackups(site) ?? {};
  return [...planBackups(site), ...(borrowed ? [{ ...borrowed, host: by!.host }] : [])]
    .filter(({ host }) => host.state === "present")
    .sort((a, b) => Number(a.host === by?.host) - Number(b.host === by?.host));
}

/** Runs a function of prune.sh. */
export const runPruneStep = (
  step: string,
  by: Reader,
  vars: Readonly<Record<string, string>>,
  context: SiteContext,
) =>
  runWatched(context, accessOf(by.host), "pruning the backups", {
    text: script(step),
    vars: { ...readerVars(by), ...vars },
  });

/** Frees their space too. If this is killed, the next run or `pulumi up` sets the reserve again. */
export async function deleteArchives(
  by: Reader,
  names: readonly string[],
  context: SiteContext,
): Promise<void> {
  const [server] = presentServers(context.site);
  const onServer = async (command: string, bytes = "0") => {
    if (server === undefined) return "";
    const vars = { repository: folderAt(by.repository), bytes };
    const { stdout } = await context.session.run(accessOf(server), {
      text: serverScript(command),
      vars,
    });
    return stdout.trim();
  };
  const reserve = await onServer('reserve_of "$repository"; set_reserve');
  try {
    await runPruneStep("delete_archives", by, { archives: names.join(" ") }, context);
  } finally {
    await onServer(reserve === "" ? "ensure_reserve" : "set_reserve", reserve);
  }
}
