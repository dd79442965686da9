/**
 * The provider of the cluster's objects. What its settings do is shown in
 * test/lab/setup/single-node.test.ts.
 */
import { expect, test } from "vitest";
import { recordingOf, stackDocument } from "../../support/stacks";

test("the provider adopts objects that exist, and puts edited fields back", async () => {
  const { lookUp } = await recordingOf(stackDocument("lab"));
  expect(lookUp("pulumi:providers:kubernetes", "kubernetes").inputs).toMatchObject({
    upsertExistingObjects: "true",
    enablePatchForce: "true",
  });
});

// Broken by: renaming a resource without an alias. On existing sites, the engine would adopt the
// object under the new name and then delete it under the old one, without an error.
test("each object keeps the resource that existing sites have for it", async () => {
  const page = { name: "visits", service: "visits", port: 80 };
  const { resources } = await recordingOf({
    ...stackDocument("lab"),
    web: {
      domain: "lab.internal",
      certificates: "own",
      startPage: false,
      pages: { router: "http://192.168.1.1" },
    },
    releases: { visits: { chart: "charts/visits", page } },
  });
  const objects = resources.flatMap(({ type, name, parent, inputs }) => {
    const metadata = inputs["metadata"] as { name: string } | undefined;
    return metadata ? [`${type.split(":")[2]} ${metadata.name}: ${name} of ${parent}`] : [];
  });
  expect(objects.sort()).toEqual([
    "ClusterRole croft-volumes: volumes of croft:volumes:Volumes volumes",
    "ClusterRole croft-web: web of croft:web:Web web",
    "ClusterRoleBinding croft-volumes: volumes of croft:volumes:Volumes volumes",
    "ClusterRoleBinding croft-web: web of croft:web:Web web",
    "ConfigMap croft-volumes: volumes of croft:volumes:Volumes volumes",
    "ConfigMap outside: web of croft:web:Web web",
    "DaemonSet croft-web: web of croft:web:Web web",
    "Deployment croft-volumes: volumes of croft:volumes:Volumes volumes",
    "Ingress fallback: web.fallback of croft:web:Web web",
    "Ingress keyring: web.keyring of croft:web:Web web",
    "Ingress visits-page: web-visits of croft:web:Web web",
    "IngressClass croft-web: web of croft:web:Web web",
    "Namespace croft-volumes: volumes of croft:volumes:Volumes volumes",
    "Namespace croft-web: web of croft:web:Web web",
    "Role croft-volumes: volumes of croft:volumes:Volumes volumes",
    "RoleBinding croft-volumes: volumes of croft:volumes:Volumes volumes",
    "Secret router-page: web-router of croft:web:Web web",
    "Secret visits-page: web-visits of croft:web:Web web",
    "Service fallback: web.fallback of croft:web:Web web",
    "ServiceAccount croft-web: web of croft:web:Web web",
    "StorageClass shared: volumes of croft:volumes:Volumes volumes",
  ]);
});
