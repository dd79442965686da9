import { backupConstants, planBackups, planReleaseBackups } from "../../components/data/backups";
import { unlimitedSeconds } from "../../components/data/lifecycle";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import type { SiteContext } from "../site";

const text = shellScripts(__dirname, "hosts.sh", backupConstants)("back_up_host");

/**
 * Runs each host's nightly backup now, in turn, since the backup of a release uses the repositories of several.
 * @returns whether all have succeeded
 */
export async function backUpHosts({ site, session, say }: SiteContext): Promise<boolean> {
  const ofReleases = planReleaseBackups(site);
  let succeeded = true;
  for (const { host, cluster } of planBackups(site)) {
    const report = (line: string) => say(`${host.name}: ${line}`);
    if (host.state !== "present") {
      report(`skipped, since it is declared ${host.state}`);
      continue;
    }
    const releases =
      ofReleases?.by.host === host ? ofReleases.releases.map(({ name }) => name) : [];
    report(
      `backing up ${["its files", ...(cluster ? ["the cluster"] : []), ...releases].join(", ")}`,
    );
    const failure = await session
      .run(accessOf(host), { text }, { timeoutSeconds: unlimitedSeconds, onProgress: report })
      .then(
        ({ facts }) => facts["failed"],
        ({ message }: Error) => message,
      );
    report(failure === undefined ? "backed up" : `the backup has failed: ${failure}`);
    succeeded &&= failure === undefined;
  }
  return succeeded;
}
