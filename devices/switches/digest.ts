import { createHash, randomBytes } from "node:crypto";

export interface Login {
  readonly user: string;
  readonly password: string;
}

/**
 * The `Authorization` header that answers a server's challenge, without the password itself.
 * @param challenge the server's `WWW-Authenticate` header
 * @see RFC 7616, 3.4
 */
export function digestAuthorization(
  challenge: string,
  { user, password }: Login,
  method: string,
  uri: string,
  cnonce = randomBytes(8).toString("hex"),
): string {
  const said = (name: string) =>
    new RegExp(`[ ,]${name}=(?:"([^"]*)"|([^ ,]*))`, "i").exec(challenge)?.slice(1).join("") ?? "";
  const [realm, nonce, opaque] = [said("realm"), said("nonce"), said("opaque")];
  const algorithm = said("algorithm") || "MD5";
  const hash = (...parts: readonly string[]) =>
    createHash(algorithm.replace("-", "")).update(parts.join(":")).digest("hex");
  const nc = "00000001";
  const secret = hash(user, realm, password);
  const response = hash(secret, nonce, nc, cnonce, "auth", hash(method, uri));
  const fields = { username: user, realm, nonce, uri, cnonce, response, ...(opaque && { opaque }) };
  const quoted = Object.entries(fields).map(([name, value]) => `${name}="${value}"`);
  return `Digest ${[...quoted, `algorithm=${algorithm}`, "qop=auth", `nc=${nc}`].join(", ")}`;
}
