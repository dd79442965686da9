import { detachedScript, planReleaseBackups } from "../../components/data/backups";
import { releaseNamed } from "../../components/data/recovery";
import { unlimitedSeconds } from "../../components/data/lifecycle";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";

/** Runs a release's nightly backup now. @throws UsageError */
export async function backUpRelease(
  release: string,
  { site, session, say }: SiteContext,
): Promise<boolean> {
  releaseNamed(site, release);
  const plan = planReleaseBackups(site);
  if (!plan?.releases.some(({ name }) => name === release))
    throw new UsageError(
      `${release} has no backups of its own; add \`releases: { ${release}: {} }\` to \`backups\`, and run \`npx croft up\``,
    );
  say(`The backup runs on ${plan.by.host.name}, and continues there if this command ends.`);
  const { stdout, facts } = await session.run(
    accessOf(plan.by.host),
    { text: detachedScript("follow_backup"), vars: { release } },
    { timeoutSeconds: unlimitedSeconds, onProgress: say },
  );
  if ("missing" in facts)
    throw new UsageError(
      `the backups of ${release} are not set up yet; run \`npx croft up\` first`,
    );
  say(stdout.trim());
  return true;
}
