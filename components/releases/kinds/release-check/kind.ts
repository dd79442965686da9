import type { Kind } from "../../../../provider/kind";
import { finishUpgrade } from "../../upgrade/finish";
import { readRecord } from "../../upgrade/record";
import { withApi } from "../../live/with-api";
import type { ReleaseCheckInputs } from "./resource";

export const kind: Kind<ReleaseCheckInputs> = {
  type: "croft:releases:ReleaseCheck",
  onChange: {
    release: "silent",
    namespace: "silent",
    kubeconfig: "silent",
    versions: "update",
    unfinished: "update",
    upgrade: "silent",
    secrets: "silent",
  },
  onlyChecks: true,
  id: ({ release }) => release,
  internal: ["versions", "unfinished"],
  describe({ op, inputs: { release }, live }) {
    const subject = { release };
    if (op === "delete") return { subject, verb: "stop checking", object: release, isMinor: true };
    if (live?.unfinished) return { subject, verb: "finish", object: "its last upgrade" };
    return { subject, verb: "check", object: `that ${release} works`, isMinor: true };
  },

  async read(_reader, declared) {
    // The release's ReleaseObjects report an API that does not answer.
    const record = await withApi(declared.kubeconfig, (api) =>
      readRecord((path) => api.request({ method: "GET", path }), declared),
    ).catch(() => undefined);
    return { inputs: { ...declared, unfinished: record !== undefined } };
  },

  create: (session, inputs) => finishUpgrade(session, inputs),
  update: (session, _olds, news) => finishUpgrade(session, news),
  delete: () => Promise.resolve(),
};
