import type { Session } from "#provider/kind";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { helmBinary, missingHelm } from "../../charts/helm";
import { nameOf } from "../../charts/objects";
import { createReleased, quotable } from "../../kinds/release-objects/applying";
import type { Released } from "../manifest";
import { type DeclaredChart, renderNext } from "./render";
import { isAmong, onlyGenerated, readKept, secretPath, withKept } from "./secrets";

/**
 * Before an installation on existing data, creates the chart's Secrets with their kept values. Its
 * `lookup` finds them, and Helm adopts them.
 */
export async function recreateSecrets(
  session: Session,
  api: KubernetesApi,
  declared: DeclaredChart,
): Promise<void> {
  const { release, namespace, chart } = declared;
  if (chart.secretsPlace === undefined) return;
  const kept = onlyGenerated((await readKept(session, chart.secretsPlace)).kept, chart.generated);
  if (Object.keys(kept).length === 0) return;
  if (helmBinary() === undefined)
    throw new Error(`the secrets of ${release} cannot be brought back, since ${missingHelm}`);
  session.progress("bringing back the secrets that belong to its data");
  const create = async (path: string, object: Released) => {
    const created = await createReleased(api, path, object);
    if ("refusal" in created && created.refusal.reason !== "AlreadyExists")
      throw new Error(`${nameOf(object)}: ${quotable(object, created.refusal)}`);
  };
  const { objects, hooks } = await renderNext(declared, false);
  await create(`/api/v1/namespaces/${namespace}`, {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: namespace, labels: { name: namespace } },
  });
  for (const secret of [...objects, ...hooks].filter(isAmong(kept)))
    await create(secretPath(namespace, secret.metadata.name), withKept(secret, kept));
}
