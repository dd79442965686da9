/** What the cluster knows about the releases before a replacement. */
import { runStep } from "../../components/data/lifecycle/steps";
import { SshApi } from "../../components/kubernetes/live/api/ssh";
import { controlPlaneStatuses } from "../../components/kubernetes/live/membership/members";
import { newestRevision } from "../../components/releases/live/record";
import type { Release } from "../../components/releases/schema";
import { phaseOf } from "../../components/releases/upgrade/phase";
import { progressOf } from "../../components/releases/upgrade/record";
import type { Versions } from "../../components/releases/upgrade/versions";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { SiteContext } from "../site";
import type { Replacement } from "./journal";

/** Undefined if no control plane has an API that is ready now. */
export async function answeringCluster({
  site,
  session,
}: SiteContext): Promise<SshApi | undefined> {
  const { found } = await controlPlaneStatuses(
    session,
    withRole(site, "control-plane").map(accessOf),
  );
  const access = found.find(({ member, ready }) => member && ready)?.access;
  return access && new SshApi(session, access);
}

/**
 * Unlike the state, it knows whether a failed upgrade has touched the data. Empty if it does not
 * answer.
 */
export async function surveyReleases(
  releases: readonly Release[],
  context: SiteContext,
): Promise<Pick<Replacement, "installed" | "halfWritten">> {
  const installed: Record<string, Versions> = {};
  const halfWritten: string[] = [];
  const cluster = await answeringCluster(context);
  if (cluster === undefined) return { installed, halfWritten };
  for (const { name, namespace } of releases) {
    const named = { release: name, namespace };
    const [newest, progress] = await Promise.all([
      newestRevision(cluster, named),
      progressOf(cluster, named),
    ]);
    if (newest === undefined) continue;
    const phase = phaseOf(progress, newest);
    installed[name] = phase.versions;
    if (!progress.isHeld || phase.name === "converted") continue;
    const request = { ...named, step: "stopped_for", arguments: {} } as const;
    if ((await runStep(context.session, cluster.access, request)).includes("command"))
      halfWritten.push(name);
  }
  return { installed, halfWritten };
}
