/** What a chart's hooks mean for the way in which Helm runs. Pure. */
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import type { Released } from "../live/manifest";
import { hookEventsOf } from "./objects";

/**
 * Helm runs a post hook after the pods are ready only if it waits for them itself. Without that
 * wait, Pulumi's plugin also gives a delete hook no timeout.
 */
export const needsHelmsWait = (object: Released) =>
  /post-(install|upgrade)|(pre|post)-delete/.test(hookEventsOf(object));

/**
 * After a failed installation, Pulumi upgrades the release.
 * @returns advice if that would skip a hook, and else undefined
 */
export function skippedHookAdvice(newest: StoredRelease): string | undefined {
  const { name, namespace, info, hooks = [] } = newest;
  // See helm pkg/action/install.go, failRelease.
  const isFailedInstallation =
    info.status === "pending-install" ||
    (info.status === "failed" && info.description?.startsWith('Release "'));
  const skipped = hooks.find(
    ({ events = [], last_run: lastRun }) =>
      lastRun?.phase !== "Succeeded" &&
      events.some((event) => event.endsWith("-install")) &&
      !events.some((event) => event.endsWith("-upgrade")),
  );
  if (!isFailedInstallation || skipped === undefined) return undefined;
  return (
    `Its hook ${skipped.name} has not succeeded, and runs only in an installation. To have ${name} installed again, with the objects ` +
    `and data that it has, first run \`npx croft kubectl -- -n ${namespace} delete secret -l owner=helm,name=${name}\`.`
  );
}
