import { withApi } from "#components/kubernetes/live/api/https";
import type { Kind, Session } from "#provider/kind";
import { listRevisions } from "#components/kubernetes/live/api/helm-records";
import { asActivity, awaitOtherReleases } from "../../install/activity";
import { watchRemoval } from "../../live/chart/removal";
import { readRecord } from "../../upgrade/record";
import { hasRevision, isDigest } from "#components/migrations/release-check";
import { checkRelease } from "./check";
import { hasPassed, revisionName } from "./passed";
import type { ReleaseCheckInputs } from "./resource";

type Found = Partial<Pick<ReleaseCheckInputs, "unfinished" | "revision">>;

export const kind: Kind<ReleaseCheckInputs> = {
  type: "croft:releases:ReleaseCheck",
  onChange: {
    release: "silent",
    namespace: "silent",
    kubeconfig: "silent",
    versions: "update",
    revision: "update",
    unfinished: "update",
    timeoutSeconds: "silent",
    isChart: "silent",
    isTakenOver: "silent",
    secretsDigest: "update",
    upgrade: "silent",
    secrets: "silent",
  },
  // With --continue-on-error, the engine checks these inputs after the release or one before it
  // has failed, and only then skips the step.
  optional: ["revision", "isTakenOver", "secretsDigest"],
  onlyChecks: true,
  id: ({ release }) => release,
  internal: ["versions", "revision", "unfinished", "secretsDigest"],
  describe({ op, inputs: { release }, live }) {
    const subject = { release };
    if (op === "delete") return { subject, verb: "stop checking", object: release, isMinor: true };
    if (live?.unfinished === true) return { subject, verb: "finish", object: "its last change" };
    return { subject, verb: "check", object: `that ${release} works`, isMinor: true };
  },

  async read(_reader, declared) {
    const { release, namespace, timeoutSeconds } = declared;
    const isMarked = !hasRevision(declared) || !isDigest(declared.revision);
    // Helm may be about to install it again with the same inputs, as on a cluster that was created
    // again.
    const unknown = Boolean(timeoutSeconds) && "unknown";
    const found = await withApi(declared.kubeconfig, async (api): Promise<Found> => {
      const [record, [newest]] = await Promise.all([
        readRecord(api, declared),
        isMarked ? listRevisions(api, namespace, release) : [],
      ]);
      if (newest === undefined) return { unfinished: record !== undefined || unknown };
      return {
        unfinished: record !== undefined || !hasPassed(newest),
        ...(hasRevision(declared) && { revision: revisionName(namespace, newest.revision) }),
      };
    }).catch((): Found => ({ unfinished: unknown }));
    return { inputs: { ...declared, ...found } };
  },

  create: (session, inputs) => check(session, inputs, true),
  update: (session, olds, news) => check(session, news, !hasRevision(olds)),
  delete: (session, inputs) => (inputs.isChart ? watchRemoval(session, inputs) : Promise.resolve()),
};

async function check(session: Session, inputs: ReleaseCheckInputs, isFirst: boolean) {
  try {
    await asActivity(() => checkRelease(session, inputs, isFirst));
  } catch (error) {
    session.progress((error as Error).message.split("\n")[0]!);
    await awaitOtherReleases(session);
    throw error;
  }
}
