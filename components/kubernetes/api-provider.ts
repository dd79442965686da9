// Imported by module: the whole package also loads code that reads and renders YAML, a third of the
// Pulumi program's start-up time.
import { Provider } from "@pulumi/kubernetes/provider";
import type * as pulumi from "@pulumi/pulumi";
import { apiProviderAliases } from "../migrations/aliases";
import type { KubernetesCluster } from "./kubernetes-cluster";

/**
 * The provider of all objects and releases in a site's cluster. There is only one, since the engine
 * starts two processes for each. It depends only on the cluster and its admission policy: a
 * resource that also needs storage must declare that dependency itself.
 */
export function apiProvider(
  site: string,
  cluster: KubernetesCluster,
  parent: pulumi.Resource,
  admission: readonly pulumi.Resource[] = [],
): Provider {
  return new Provider(
    "kubernetes",
    {
      kubeconfig: cluster.superKubeconfig,
      // Without it, a new address, CA or provider would be taken for another cluster, and
      // everything in it replaced.
      clusterIdentifier: site,
      // A run that repairs an unreachable cluster must get past its objects, which keep their last
      // known state.
      skipUpdateUnreachable: true,
      // The volume provisioner reloads a changed configuration by itself.
      enableConfigMapMutable: true,
      // A renewed certificate replaces the old one in place. While a Secret is being replaced,
      // clients would get Traefik's default certificate.
      enableSecretMutable: true,
      // A killed run, or a state from a backup, leaves objects that the state does not have. The
      // price is that a resource needs an alias if its name or parent changes: the engine would
      // adopt the object, and then delete it as the old one.
      upsertExistingObjects: true,
      // Without it, a field that another tool has edited is a conflict and is never put back.
      enablePatchForce: true,
    },
    {
      parent,
      // It contacts its cluster only once, at registration, and would treat one that does not exist
      // yet as unreachable.
      dependsOn: [...cluster.ready, ...admission],
      aliases: apiProviderAliases(parent),
    },
  );
}
