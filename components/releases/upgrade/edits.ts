/** The check of the web apps around an edit that is no upgrade. Nothing is recorded, so it fails one run only. */
import { containsUnknown } from "../../../provider/grpc/sentinels";
import type { Reader, Session } from "../../../provider/kind";
import type { Named } from "../../lifecycle/steps";
import { latestPods } from "../diagnosis/diagnose";
import { lastLogLines } from "../diagnosis/logs";
import { RefusedError, SilentApiError } from "../../kubernetes/live/api/api";
import { getFrom } from "../../kubernetes/live/api/helm-records";
import { withApi } from "../live/with-api";
import { upCommand, type UpgradePlan } from "./inputs";
import { type NewPods, askWebApps, isAnswer, lostWebApps } from "./web-apps";

interface Edited extends Named {
  readonly kubeconfig: string;
  readonly upgrade: UpgradePlan;
}

/** By release, the URLs that answered before Helm ran. Its ReleaseCheck is served by this same process. */
const answeredBefore = new Map<string, readonly string[]>();

/** Before Helm. The release's ReleaseObjects report an API that does not answer. */
export async function noteAnswers(reader: Reader, edited: Edited): Promise<void> {
  const { release, namespace, kubeconfig, upgrade } = edited;
  if (upgrade.webApps.length === 0 || containsUnknown(kubeconfig)) return;
  const responses = await withApi(kubeconfig, (api) =>
    askWebApps({ get: getFrom(api), session: reader }, upgrade.workers, namespace, upgrade.webApps),
  ).catch((error: unknown) => {
    if (error instanceof SilentApiError || error instanceof RefusedError) return [];
    throw error;
  });
  answeredBefore.set(
    release,
    responses.filter(isAnswer).map(({ url }) => url),
  );
}

/** After Helm. @throws Error if a web app no longer answers */
export function checkEdit(
  session: Session,
  edited: Edited & { readonly secrets: readonly string[] },
  newPods: NewPods,
): Promise<void> {
  const { release, upgrade, secrets } = edited;
  return withApi(edited.kubeconfig, async (api) => {
    const get = getFrom(api);
    const answered = answeredBefore.get(release) ?? [];
    const problem = await lostWebApps({ get, session }, edited, answered, newPods);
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
        `Correct or undo the edit of releases.${release}, and run \`${upCommand(release, upgrade)}\`.`,
      ].join("\n"),
    );
  });
}
