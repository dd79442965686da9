import { withApi } from "#components/kubernetes/live/api/https";
import type { Kind, Session } from "#provider/kind";
import { keep, liveSecrets, readKept, unkept } from "../../live/chart/secrets";
import type { ChartSecretsInputs } from "./resource";

export const kind: Kind<ChartSecretsInputs> = {
  type: "croft:releases:ChartSecrets",
  onChange: {
    release: "silent",
    namespace: "update",
    kubeconfig: "silent",
    place: "silent",
    location: "update",
    generated: "update",
    revision: "update",
    unkept: "update",
  },
  // With --continue-on-error, the engine checks these inputs after Helm has failed.
  optional: ["location", "revision"],
  onlyChecks: true,
  id: ({ release }) => release,
  describe: ({ op, inputs: { release }, drifted }) => ({
    subject: { release },
    verb: op === "delete" ? "leave" : "keep",
    object: `the generated secrets of ${release} with its data`,
    isMinor: drifted.length === 0,
    isComplete: true,
  }),

  // Other resources report an API or a mount that does not answer.
  read: (reader, declared) =>
    Promise.all([secretsOf(declared), readKept(reader, declared.place)]).then(
      ([live, { kept }]) => ({ inputs: { ...declared, unkept: unkept(live, kept) } }),
      () => ({ inputs: declared }),
    ),

  create: save,
  update: (session, _olds, news) => save(session, news),
  delete: () => Promise.resolve(),
};

function secretsOf({ kubeconfig, namespace, generated }: ChartSecretsInputs) {
  return withApi(kubeconfig, (api) => liveSecrets(api, namespace, generated));
}

async function save(session: Session, inputs: ChartSecretsInputs): Promise<void> {
  await keep(session, inputs.place, await secretsOf(inputs));
}
