const SIGNATURE = "4dabf18193072939515e22adb298388d";
const SECRET = "1b47061264138c4ac30d75fd1eb44270";

/** Shorter texts, like "true" or a port, occur anywhere by chance. */
const SHORTEST = 20;

/**
 * Every secret text of a stack, as it could leak: short values as a whole, and of longer ones each
 * piece that occurs nowhere else, since a printed key is wrapped. Public parts are left out even if
 * a secret contains them: a certificate, or the public half of a key.
 * @param state output of `pulumi stack export --show-secrets`
 */
export function secretTexts(state: unknown): string[] {
  const pieces = new Pieces();
  for (const text of secretValues(state)) pieces.take(text);
  const open = [...pieces.open, ...publicValues(state)].join("\n");
  return [...pieces.secret].filter((piece) => !open.includes(piece)).sort();
}

/**
 * Those of the texts that occur in another one, shortened so that a failing test does not leak them
 * either.
 */
export function found(texts: readonly string[], within: string): string[] {
  return texts.filter((text) => within.includes(text)).map((text) => `${text.slice(0, 6)}...`);
}

const PEM = /-----BEGIN ([A-Z0-9 ]+)-----\n?([\s\S]+?)-----END [A-Z0-9 ]+-----/g;

/** Pieces of secret values, sorted into secret and public ones. */
class Pieces {
  readonly secret = new Set<string>();
  readonly open = new Set<string>();

  take(text: string): void {
    for (const [, label = "", body = ""] of text.matchAll(PEM)) {
      const to = label.endsWith("PRIVATE KEY") ? this.secret : this.open;
      for (const line of body.split("\n")) if (isRandom(line.trim())) to.add(line.trim());
    }
    for (const line of text.replaceAll(PEM, " ").split("\n")) {
      const to = /^\s*PublicKey\s*=/.test(line) ? this.open : this.secret;
      for (const token of line.split(/[\s"',]+/)) if (isRandom(token)) this.addToken(token, to);
    }
  }

  /** A kubeconfig has its certificates and keys in base64. */
  private addToken(token: string, to: Set<string>): void {
    const decoded = Buffer.from(token, "base64").toString("latin1");
    if (!decoded.startsWith("-----BEGIN ")) to.add(token);
    else {
      (decoded.includes("PRIVATE KEY") ? this.secret : this.open).add(token);
      this.take(decoded);
    }
  }
}

/** Base64 and the like: no words, no markup, and both letters and digits or signs. */
function isRandom(text: string): boolean {
  return (
    text.length >= SHORTEST &&
    /^[A-Za-z0-9+/=_-]+$/.test(text) &&
    /[A-Z]/.test(text) &&
    /[a-z]/.test(text) &&
    /[0-9+/]/.test(text)
  );
}

/** All texts in values that are marked as secret. The engine writes their JSON as `plaintext`. */
function secretValues(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(secretValues);
  if (typeof value !== "object" || value === null) return [];
  const record = value as Record<string, unknown>;
  if (record[SIGNATURE] === SECRET) {
    return leaves(JSON.parse(String(record["plaintext"] ?? "null")));
  }
  return Object.values(record).flatMap(secretValues);
}

/** All texts in properties whose name begins with "public", and the hosts' public keys. */
function publicValues(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    /^(public|hostKey$)/.test(name) ? leaves(inner) : publicValues(inner),
  );
}

function leaves(value: unknown): string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  return Object.values(value).flatMap(leaves);
}
