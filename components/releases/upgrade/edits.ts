/** The check of the web apps after an installation, or an edit that is no upgrade. */
import type { Session } from "#provider/kind";
import type { Named } from "../../data/lifecycle/steps";
import { withApi } from "../../kubernetes/live/api/https";
import { latestPods } from "../diagnosis/diagnose";
import { lastLogLines } from "../diagnosis/logs";
import { upCommand, type UpgradePlan } from "./inputs";
import { failingWebApps, type NewPods } from "../readiness/web-apps";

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
    const problem = await failingWebApps(session, api, edited, [], newPods);
    if (problem === undefined) return;
    const logs = await lastLogLines(api, await latestPods(api, edited), secrets);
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
