import type { Site } from "#inventory/site";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { Pod } from "../../kubernetes/live/pods/pod";
import { newestRevision } from "../live/record";
import type { Release } from "../schema";
import { fullName, mentionsIn, secretsRelease, stringsIn } from "../secrets/secrets";

/**
 * The values that the logs of a release may contain, for a command that does not have the stack's
 * passphrase.
 */
export async function liveSecretsOf(
  api: KubernetesApi,
  site: Site,
  release: Release,
  pods: readonly Pod[],
): Promise<string[]> {
  if (release.programs !== undefined) return givenToHelm(api, release);
  const owners = mentionsIn(release.values).map(
    (name) => fullName(release.name, name).split(".")[0],
  );
  const related = site.releases.filter(
    ({ name }) => name === release.name || owners.includes(name),
  );
  const values = await Promise.all([
    ...related.map((release) => givenToHelm(api, release)),
    ...secretsOfEnvironment(pods).map((name) => valuesOfSecret(api, release.namespace, name)),
  ]);
  return values.flat();
}

/** The `secrets` among the values of Croft's own chart. */
async function givenToHelm(
  api: KubernetesApi,
  { name, namespace, programs }: Release,
): Promise<string[]> {
  const release = programs === undefined ? secretsRelease(name) : name;
  return stringsIn((await newestRevision(api, { release, namespace }))?.config?.["secrets"]);
}

function secretsOfEnvironment(pods: readonly Pod[]): string[] {
  const names = pods
    .flatMap(({ spec }) => [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])])
    .flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef?.name ?? []),
      ...envFrom.flatMap(({ secretRef }) => secretRef?.name ?? []),
    ]);
  return [...new Set(names)];
}

async function valuesOfSecret(
  api: KubernetesApi,
  namespace: string,
  name: string,
): Promise<string[]> {
  const secret = await api.get(`/api/v1/namespaces/${namespace}/secrets/${name}`);
  const { data = {} } = (secret ?? {}) as { readonly data?: Readonly<Record<string, string>> };
  return Object.values(data).map((value) => Buffer.from(value, "base64").toString());
}
