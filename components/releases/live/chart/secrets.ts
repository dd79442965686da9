/**
 * A database keeps the password that it was initialised with, but a chart generates a new one
 * whenever its Secret is gone. So the generated values are also kept in a file beside the release's
 * volumes, which outlives the cluster and is part of its backups.
 */
import { stringify } from "yaml";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { type Fields, without } from "#components/kubernetes/live/api/fields";
import type { Named } from "#components/data/lifecycle/steps";
import type { GeneratedKeys } from "../../charts/rendering";
import { secretDataOf } from "../../charts/objects";
import { type Released, releasedObjects } from "../manifest";

const script = shellScripts(__dirname, "secrets.sh");

/** croft_lifecycle/sources.py has the same name. No claim begins with a dot. */
export const secretsFileName = (release: string) => `.${release}.secrets`;

export interface SecretsPlace {
  /** Each of them has the file. */
  readonly hosts: readonly HostAccess[];
  readonly file: string;
}

/** The file's content: values in base64, by Secret and key. */
export type KeptSecrets = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The parser's own error would quote the text. */
export function parseSecrets(text: string, origin: string): KeptSecrets {
  try {
    return JSON.parse(text || "{}") as KeptSecrets;
  } catch {
    throw new Error(`${origin} is not JSON; restore it, or remove it`);
  }
}

/** @returns also the host that has answered @throws Error if none does */
export async function readKept(
  reader: Reader,
  { hosts, file }: SecretsPlace,
): Promise<{ kept: KeptSecrets; access: HostAccess }> {
  for (const access of hosts) {
    const answer = await reader
      .probe(access, { text: script("read_secrets"), vars: { file } })
      .catch(() => undefined);
    if (answer?.code === 0)
      return { kept: parseSecrets(answer.stdout, `${access.host}:${file}`), access };
  }
  throw new Error(`no node can read ${file}; check that its filesystem is mounted`);
}

/** The names of those that are kept with other values, or not at all. */
export const unkept = (secrets: KeptSecrets, kept: KeptSecrets): string[] =>
  Object.keys(secrets).filter((name) =>
    Object.entries(secrets[name]!).some(([key, value]) => kept[name]?.[key] !== value),
  );

export async function keep(
  session: Session,
  place: SecretsPlace,
  secrets: KeptSecrets,
): Promise<void> {
  const { kept, access } = await readKept(session, place);
  if (unkept(secrets, kept).length === 0) return;
  const stdin = JSON.stringify({ ...kept, ...secrets });
  await session.run(
    access,
    { text: script("write_secrets"), vars: { file: place.file } },
    { stdin },
  );
}

/**
 * Without the keys that the chart no longer generates, such as a password that `values` now sets.
 */
export function onlyGenerated(secrets: KeptSecrets, generated: GeneratedKeys): KeptSecrets {
  const entries = Object.entries(generated).flatMap(([name, keys]) => {
    const data = Object.entries(secrets[name] ?? {}).filter(([key]) => keys.includes(key));
    return data.length === 0 ? [] : [[name, Object.fromEntries(data)] as const];
  });
  return Object.fromEntries(entries);
}

export const secretPath = (namespace: string, name: string) =>
  `/api/v1/namespaces/${namespace}/secrets/${encodeURIComponent(name)}`;

export async function liveSecrets(
  api: KubernetesApi,
  namespace: string,
  generated: GeneratedKeys,
): Promise<KeptSecrets> {
  const entries = Object.keys(generated).map(
    async (name) =>
      [name, secretDataOf(((await api.get(secretPath(namespace, name))) ?? {}) as Fields)] as const,
  );
  return onlyGenerated(Object.fromEntries(await Promise.all(entries)), generated);
}

export const isAmong =
  (kept: KeptSecrets) =>
  ({ kind, metadata }: Released) =>
    kind === "Secret" && Object.hasOwn(kept, metadata.name);

export const withKept = (secret: Released, kept: KeptSecrets): Released =>
  ({
    ...without(secret, "stringData"),
    data: { ...secretDataOf(secret), ...kept[secret.metadata.name] },
  }) as unknown as Released;

/** The manifest of a revision with these values in its Secrets. */
export function manifestWith(
  manifest: string,
  kept: KeptSecrets,
  { release, namespace }: Named,
): string {
  const documents = manifest.split(/^(?=---$)/m).map((text) => {
    const objects = releasedObjects(text, release, namespace);
    if (!objects.some(isAmong(kept))) return text;
    return objects
      .map(
        (object) =>
          `---\n${stringify(isAmong(kept)(object) ? withKept(object, kept) : object, { version: "1.1", lineWidth: 0 })}`,
      )
      .join("");
  });
  return documents.join("");
}
