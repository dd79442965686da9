/** A container image, as an inventory names it. */
export interface ImageReference {
  /** With its registry: "docker.io/library/mariadb". */
  readonly repository: string;
  readonly tag: string;
  /** 64 hexadecimal digits. @default absent: the lock file has them */
  readonly sha256?: string;
}

const part = "[a-z0-9]+(?:(?:\\.|__?|-+)[a-z0-9]+)*";
const registry = "localhost|[a-z0-9-]+(?:\\.[a-z0-9-]+)+|[a-z0-9.-]+:\\d+";
const tagPattern = "\\w[\\w.-]{0,127}";
const pattern = new RegExp(
  `^(?:(${registry})/)?(${part}(?:/${part})*):(${tagPattern})(?:@sha256:([0-9a-f]{64}))?$`,
);

/**
 * Expands a short name as Docker does. Undefined if the string is not an image reference with a
 * tag.
 */
export function parseImage(text: string): ImageReference | undefined {
  const [, host = "docker.io", name, tag, sha256] = pattern.exec(text) ?? [];
  if (name === undefined || tag === undefined) return undefined;
  const library = host === "docker.io" && !name.includes("/") ? "library/" : "";
  return { repository: `${host}/${library}${name}`, tag, ...(sha256 && { sha256 }) };
}

export function isTag(text: string): boolean {
  return new RegExp(`^${tagPattern}$`).test(text);
}

/** "docker.io/library/mariadb:11.8" */
export function taggedImage({ repository, tag }: ImageReference): string {
  return `${repository}:${tag}`;
}

/** "docker.io", "nas:5000" */
export function registryOf({ repository }: ImageReference): string {
  return repository.slice(0, repository.indexOf("/"));
}

/** Whether an image reference can begin with this. */
export function isRegistry(host: string): boolean {
  return new RegExp(`^(?:${registry})$`).test(host);
}
