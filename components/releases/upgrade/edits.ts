/** The check of the web apps after an installation, or an edit that is no upgrade. */
import type { Session } from "#provider/kind";
import type { Named } from "../../data/lifecycle/steps";
import { latestPods } from "../diagnosis/diagnose";
import { lastLogLines } from "../diagnosis/logs";
import { getFrom } from "../../kubernetes/live/api/helm-records";
import { withApi } from "../live/with-api";
import { upCommand, type UpgradePlan } from "./inputs";
import { failingWebApps, type NewPods } from "./web-apps";

interface Edited extends Named {
  readonly kubeconfig: string;
  readonly upgrade: UpgradePlan;
}

/** After Helm. @throws Error if a web app does not answer */
export function checkEdit(
  session: Session,
  edited: Edited & { readonly secrets: readonly string[] },
  newPods: NewPods,
): Promise<void> {
  const { release, upgrade, secrets } = edited;
  return withApi(edited.kubeconfig, async (api) => {
    const get = getFrom(api);
    const problem = await failingWebApps({ get, session }, edited, [], newPods);
    if (problem === undefined) return;
    const logs = await lastLogLines(
      (path) => api.text(path),
      await latestPods(get, edited),
      secrets,
    );
    throw new Error(
      [
        `${release} does not work after this edit: ${problem}.`,
        ...logs,
        `Correct or undo the edit of releases.${release}, and run \`${upCommand(release, upgrade)}\`. If it needs another release first, name that in its \`after\`. ` +
          "If that answer is intended, write `healthcheck: none`.",
      ].join("\n"),
    );
  });
}
