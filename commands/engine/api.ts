import { withApi } from "../../components/kubernetes";
import type { Workspace } from "../pulumi-cli";
import { exportWithSecrets, resourcesIn } from "../stack-state";

/**
 * Why Pulumi's kubernetes plugin would skip its objects in a run that begins now. It tries the kubeconfig in the state once, and
 * reports a failure only as a warning.
 * @returns undefined if the API answers, or if the state has no such provider
 */
export async function apiOutage(stack: string, workspace: Workspace): Promise<string | undefined> {
  const state = await exportWithSecrets(stack, workspace);
  const provider = resourcesIn(state).find(({ urn }) =>
    urn.endsWith("Datacentre$pulumi:providers:kubernetes::kubernetes"),
  );
  const input = provider?.inputs?.["kubeconfig"] as string | { plaintext: string } | undefined;
  if (input === undefined) return undefined;
  const kubeconfig = typeof input === "string" ? input : (JSON.parse(input.plaintext) as string);
  return withApi(kubeconfig, (api) => api.get("/api")).then(
    () => undefined,
    ({ message }: Error) => message,
  );
}
