import { createHash, randomBytes } from "node:crypto";

const TIMEOUT_SECONDS = 10;

/**
 * One request to a device of the local network.
 * @throws Error that names the device, unless it answers with success
 */
export async function ask(url: string, request: RequestInit = {}): Promise<Response> {
  return successful(await send(url, request));
}

/** One request, whatever its status. @throws Error that names the device if it does not respond */
export async function send(
  url: string,
  request: RequestInit = {},
  seconds = TIMEOUT_SECONDS,
): Promise<Response> {
  const signal = AbortSignal.timeout(seconds * 1000);
  try {
    return await fetch(url, { ...request, signal });
  } catch (error) {
    const { name, cause } = error as Error;
    const reason =
      name === "TimeoutError"
        ? `does not answer within ${seconds} seconds`
        : `cannot be reached (${(cause as NodeJS.ErrnoException | undefined)?.code ?? name})`;
    throw new Error(`${new URL(url).host} ${reason}`, { cause: error });
  }
}

/** @throws Error that names the device, unless the status is a success */
export function successful(answer: Response): Response {
  if (answer.ok) return answer;
  throw new Error(`${new URL(answer.url).host} answers ${answer.status} ${answer.statusText}`);
}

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
  const parameter = (name: string) =>
    new RegExp(`[ ,]${name}=(?:"([^"]*)"|([^ ,]*))`, "i").exec(challenge)?.slice(1).join("") ?? "";
  const [realm, nonce, opaque] = [parameter("realm"), parameter("nonce"), parameter("opaque")];
  const algorithm = parameter("algorithm") || "MD5";
  const hash = (...parts: readonly string[]) =>
    createHash(algorithm.replace("-", "")).update(parts.join(":")).digest("hex");
  const nc = "00000001";
  const secret = hash(user, realm, password);
  const response = hash(secret, nonce, nc, cnonce, "auth", hash(method, uri));
  const fields = { username: user, realm, nonce, uri, cnonce, response, ...(opaque && { opaque }) };
  const quoted = Object.entries(fields).map(([name, value]) => `${name}="${value}"`);
  return `Digest ${[...quoted, `algorithm=${algorithm}`, "qop=auth", `nc=${nc}`].join(", ")}`;
}
