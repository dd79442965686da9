import { refuseUnkeptInRelease, releaseNamed, withLease } from "../../components/data/recovery";
import type { SiteContext } from "../site";

export interface RestartArgs {
  readonly stack: string;
  readonly release: string;
}

/** @returns whether the release is ready afterwards @throws UsageError before anything is stopped */
export async function restart(
  { stack, release: name }: RestartArgs,
  context: SiteContext,
): Promise<boolean> {
  const release = releaseNamed(context.site, name);
  return withLease({ name: "restart", stack }, release, context, async (leased) => {
    await refuseUnkeptInRelease(release, context);
    await leased.restart();
    const problem = await leased.awaitReady();
    context.say(`${name} has restarted, ${problem ? `but ${problem}` : "and is ready"}.`);
    return problem === undefined;
  });
}
