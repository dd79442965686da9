/**
 * The benchmark's applications without Pulumi and Helm. Each has a namespace "bench" and a number.
 */
import { releasedObjects, type Released } from "../../components/releases/live/manifest";
import { eventually, type LabSite } from "../../test/lab/support/site";

const timeoutSeconds = 1800;

async function output(site: LabSite, program: string, ...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await site.run(program, args, timeoutSeconds + 60);
  if (code !== 0) throw new Error(`${program} ${args.join(" ")}: exit ${code}\n${stderr}`);
  return stdout;
}

/**
 * What Croft has created for these releases, as one list: namespaces, Helm's objects, ingress
 * routes and certificates.
 */
export async function manifestsOf(site: LabSite, names: readonly string[]): Promise<string> {
  const items: object[] = [];
  for (const namespace of names) {
    const list = async (...what: readonly string[]) => {
      const text = await output(site, "kubectl", "get", ...what, "-n", namespace, "-o", "json");
      return (JSON.parse(text) as { items: Released[] }).items;
    };
    const manifest = await output(site, "helm", "get", "manifest", namespace, "-n", namespace);
    const objects = [
      ...releasedObjects(manifest, namespace, namespace),
      ...(await list("secrets", "--field-selector=type=kubernetes.io/tls")),
      ...(await list("ingresses")),
    ];
    items.push(
      { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } },
      ...objects.map((object) => ({
        ...object,
        metadata: { name: object.metadata.name, namespace, labels: { "croft.internal/bench": "" } },
        status: undefined,
      })),
    );
  }
  return JSON.stringify({ apiVersion: "v1", kind: "List", items });
}

/** Returns when all pods are ready, as Helm does. */
export async function applyPlainly(site: LabSite, file: string): Promise<void> {
  await output(site, "kubectl", "apply", "-f", file);
  const wait = ["wait", "--for=condition=Available", `--timeout=${timeoutSeconds}s`];
  await output(site, "kubectl", ...wait, "deployments", "-A", "-l", "croft.internal/bench");
}

/**
 * Removing a release keeps its namespace and its data, and the next measurement must create both
 * again.
 */
export async function removeLeftovers(site: LabSite): Promise<void> {
  const ours = async (kind: string, field: string) =>
    (await output(site, "kubectl", "get", kind, "-o", `jsonpath={.items[*].${field}}`))
      .split(" ")
      .filter((name) => /^bench\d+$/.test(name));
  const namespaces = await ours("namespaces", "metadata.name");
  if (namespaces.length > 0) await output(site, "kubectl", "delete", "namespace", ...namespaces);
  // The provisioner still looks into the folders until then.
  await eventually("no volume of the benchmark", 600, async () =>
    (await ours("pv", "spec.claimRef.namespace")).length === 0 ? true : undefined,
  );
  await site.on("node1", "rm -rf /srv/home/volumes/bench[0-9] /srv/home/volumes/bench[0-9][0-9]");
}
