import type { StandIn, StandInResource } from "../stand-in";
import { pluginVersions } from "#artifacts/versions";
import { Cluster } from "./cluster";
import { diffConfig } from "./diff-config";
import { ObjectResource } from "./objects/object-resource";
import { objectKind } from "./objects/tokens";
import { ReleaseResource } from "./release/release";
import { settingsFaults, settingsOf } from "./settings";
import { unreachableResource } from "./unreachable";

/**
 * `kubernetes`: Helm releases and plain objects of every kind. Charts and YAML as components,
 * patches and rendering to a directory are not supported.
 */
export function kubernetesStandIn(): StandIn {
  let configured = new Cluster(settingsOf({}));
  const cluster = (): Cluster => configured;
  const release = new ReleaseResource(cluster);
  /** Why the cluster could not be used when the plugin was configured. */
  let failure: string | undefined;
  const resource = (type: string): StandInResource | undefined => {
    const isRelease = type === "kubernetes:helm.sh/v3:Release";
    const kind = objectKind(type);
    const found = isRelease ? release : kind && new ObjectResource(kind, cluster);
    if (found === undefined || failure === undefined) return found;
    return unreachableResource(found, configured.settings, failure, isRelease);
  };
  return {
    name: "kubernetes",
    version: pluginVersions["kubernetes"]!,
    checkConfig: (news) => ({ inputs: news, failures: settingsFaults(news) }),
    diffConfig,
    async configure(config) {
      configured.close();
      configured = new Cluster(settingsOf(config));
      failure = await configured.failure();
    },
    resource,
    close: () => configured.close(),
  };
}
