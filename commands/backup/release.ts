import { releasesScriptPath } from "../../components/backups/live/places";
import { planReleaseBackups } from "../../components/backups/plan-releases";
import { releaseNamed } from "../../components/lifecycle/data/release-volumes";
import { unlimitedSeconds } from "../../components/lifecycle/watchdog";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";

const BACK_UP = `if [ -f ${releasesScriptPath} ]; then sh ${releasesScriptPath} "$release"; else fact missing yes; fi`;

/** Runs a release's nightly backup now. @throws UsageError */
export async function backUpRelease(
  release: string,
  { site, session, say }: SiteContext,
): Promise<boolean> {
  releaseNamed(site, release);
  const plan = planReleaseBackups(site);
  if (!plan?.releases.some(({ name }) => name === release))
    throw new UsageError(
      `${release} has no backups of its own; add \`releases: { ${release}: {} }\` to \`backups\`, and run \`pulumi up\``,
    );
  const { stdout, facts } = await session.run(
    accessOf(plan.by.host),
    { text: BACK_UP, vars: { release } },
    { timeoutSeconds: unlimitedSeconds, onProgress: say },
  );
  if ("missing" in facts)
    throw new UsageError(`the backups of ${release} are not set up yet; run \`pulumi up\` first`);
  say(stdout.trim());
  return true;
}
