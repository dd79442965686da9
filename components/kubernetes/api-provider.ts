// Imported by module: the whole package also loads code that reads and renders YAML, a third of the program's start-up time.
import { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import type { KubernetesCluster } from "./kubernetes-cluster";

/**
 * The provider of all objects and releases in a site's cluster. There is only one, since the engine starts two processes for
 * each. It waits for the cluster alone: what needs storage too has to wait for that by itself.
 */
export function apiProvider(
  site: string,
  cluster: KubernetesCluster,
  parent: pulumi.Resource,
): Provider {
  return new Provider(
    "kubernetes",
    {
      kubeconfig: cluster.superKubeconfig,
      // Without it, a new address, CA or provider would be taken for another cluster, and everything in it replaced.
      clusterIdentifier: site,
      // A run that repairs a silent cluster must get past its objects, which keep their last known state.
      skipUpdateUnreachable: true,
      // The provisioner of volumes reads a changed configuration by itself.
      enableConfigMapMutable: true,
      // A renewed certificate replaces the old one in place. Between two Secrets, visitors would get Traefik's own.
      enableSecretMutable: true,
    },
    {
      parent,
      // It looks for its cluster once, when it is registered, and would take one that does not exist yet for lost.
      dependsOn: [...cluster.ready],
      // A state may have a provider for each layer. Only one can become this one; the others' objects move over unchanged.
      aliases: [
        {
          name: "releases",
          parent: pulumi.createUrn("releases", "croft:releases:Releases", parent),
        },
      ],
    },
  );
}
