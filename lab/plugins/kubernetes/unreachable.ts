import type { StandInResource } from "../stand-in";
import { sealed } from "./release/release-state";
import type { Settings } from "./settings";

/**
 * A resource of a cluster that did not answer, or refused the credentials, when the plugin was
 * configured. The original does not ask again, so this holds for the whole run, even if the run
 * repairs the cluster.
 * @see pulumi-kubernetes, provider/pkg/provider/provider.go: `clusterUnreachable`
 */
export function unreachableResource(
  resource: StandInResource,
  { skipUpdateUnreachable, deleteUnreachable }: Settings,
  reason: string,
  isRelease: boolean,
): StandInResource {
  const message = `configured Kubernetes cluster is unreachable: ${reason}`;
  const fail = (): never => {
    throw new Error(message);
  };
  return {
    check(call) {
      return skipUpdateUnreachable ? { inputs: call.olds } : resource.check(call);
    },
    diff: (call) => resource.diff(call),
    create: ({ preview, inputs }) => (preview ? { id: "", outputs: inputs } : fail()),
    update: ({ preview, olds, news }) => (preview ? { outputs: { ...olds, ...news } } : fail()),
    read({ id, inputs, outputs, log }) {
      log("warning", message);
      if (deleteUnreachable) return undefined;
      return skipUpdateUnreachable
        ? { id, inputs, outputs: isRelease ? sealed(outputs) : outputs }
        : fail();
    },
    delete: () => (deleteUnreachable && !isRelease ? undefined : fail()),
  };
}
