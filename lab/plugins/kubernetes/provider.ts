import type { StandIn, StandInResource } from "../stand-in";
import { packageVersion } from "../package-version";
import { Cluster } from "./cluster";
import { diffConfig } from "./diff-config";
import { ObjectResource } from "./objects/object-resource";
import { objectKind } from "./objects/tokens";
import { ReleaseResource } from "./release/release";
import { settingsFaults, settingsOf } from "./settings";

/**
 * `kubernetes`: Helm releases and plain objects of every kind. Charts and YAML as components, patches and rendering to a
 * directory are not supported.
 */
export function kubernetesStandIn(): StandIn {
  let configured = new Cluster(settingsOf({}));
  const cluster = (): Cluster => configured;
  const release = new ReleaseResource(cluster);
  const resource = (type: string): StandInResource | undefined => {
    if (type === "kubernetes:helm.sh/v3:Release") {
      return release;
    }
    const kind = objectKind(type);
    return kind === undefined ? undefined : new ObjectResource(kind, cluster);
  };
  return {
    name: "kubernetes",
    version: packageVersion("@pulumi/kubernetes"),
    checkConfig: (news) => ({ inputs: news, failures: settingsFaults(news) }),
    diffConfig,
    configure(config) {
      configured.close();
      configured = new Cluster(settingsOf(config));
    },
    resource,
    close: () => configured.close(),
  };
}
