import { Client, type ServerHostKeyAlgorithm } from "ssh2";
import type { HostAccess } from "../../provider/access";
import { describeFailure } from "../../provider/ssh/errors";
import { forward } from "../../provider/ssh/forward";
import { parseHostKey, signatureAlgorithms } from "../../provider/ssh/host-key";
import type { Pool } from "../../provider/ssh/pool";

const milliseconds = 10_000;

/**
 * Who answers at a host's address: the machine with its pinned key, another or a reinstalled one,
 * or nobody.
 */
export const whoAnswers = (
  access: HostAccess,
  pool: Pool,
): Promise<"itself" | "another" | "nobody"> =>
  fetchHostKey(access, pool, signatureAlgorithms(parseHostKey(access.hostKey).type)).then(
    (key) => (key.split(" ")[1] === access.hostKey.split(" ")[1] ? "itself" : "another"),
    () => "nobody",
  );

/**
 * The ed25519 key that a host proves it holds. The connection is closed right after that proof, so
 * there is no login and an unknown machine sees no credentials.
 * @param pool for connections through jump hosts
 * @throws Error saying why there is no key
 */
export async function fetchHostKey(
  access: HostAccess,
  pool: Pool,
  algorithms = ["ssh-ed25519"],
): Promise<string> {
  const failed = (reason: string) =>
    new Error(describeFailure({ access, step: "fetching its host key", reason }));
  const through = access.jump && (await pool.connect(access.jump, false));
  const sock = through && (await forward(through, access, milliseconds));
  const client = new Client();
  return new Promise<string>((resolve, reject) => {
    let seen: string | undefined;
    client.on("error", (error: Error & { level?: string }) => {
      if (seen !== undefined) resolve(seen);
      else if (/no matching host key/.test(error.message))
        reject(failed("it offers no ed25519 key; run `ssh-keygen -A` on it"));
      else if (error.level === "client-timeout")
        reject(failed(`no answer within ${milliseconds / 1000} s`));
      else reject(failed(error.message));
    });
    client.on("close", () => reject(failed("the connection was closed before it sent a key")));
    client.connect({
      ...(sock ? { sock } : {}),
      host: access.address,
      port: access.port,
      username: access.user,
      readyTimeout: milliseconds,
      algorithms: { serverHostKey: algorithms as ServerHostKeyAlgorithm[] },
      // Called after the host has signed with the key. Returning false ends the connection.
      hostVerifier: (key: Buffer) => {
        seen = `ssh-ed25519 ${key.toString("base64")}`;
        return false;
      },
    });
  });
}
