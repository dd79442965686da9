import { Client, type ServerHostKeyAlgorithm } from "ssh2";
import { command } from "../../inventory/suggest";
import type { HostAccess } from "../access";
import { trace } from "../trace";
import type { Credentials } from "./credentials";
import { rootAdvice, UnreachableError } from "./errors";
import { forward } from "./forward";
import { fingerprint, parseHostKey, type PinnedKey, signatureAlgorithms } from "./host-key";
import { APPROVAL_SECONDS, Login } from "./login";

const TOO_MANY_KEYS = /Too many authentication failures/;
const CONNECT_MILLISECONDS = 10_000;
/**
 * The connection is closed after three unanswered keepalives: a host that was switched off is
 * noticed within 20 seconds.
 */
const KEEPALIVE = { keepaliveInterval: 5_000, keepaliveCountMax: 3 };

/**
 * Failures of a machine that is still starting. Worth another try if something is to be changed on
 * it.
 */
const STARTING =
  /ECONNREFUSED|ECONNRESET|EHOSTUNREACH|ENETUNREACH|before handshake|lost before|from there: (Connection refused|No route)/;

/** Whether nothing is wrong except that machines are still starting. */
export function isStarting(error: unknown): boolean {
  return error instanceof UnreachableError && error.failures.every((f) => STARTING.test(f.reason));
}

/**
 * Whether a host that answered before has merely stopped answering: another try may reach it. Not
 * if another host key answers.
 */
export function isAway(error: unknown): boolean {
  return (
    error instanceof UnreachableError && error.failures.every((f) => /^connecting/.test(f.step))
  );
}

/**
 * Opens one connection to a host that proves that it holds the pinned key.
 * @param through connection to its jump host, if it has one; the jump host can neither read nor
 * change what it forwards
 * @throws UnreachableError naming address, step and reason.
 */
export async function openConnection(
  access: HostAccess,
  credentials: Credentials,
  through?: Client,
  milliseconds = CONNECT_MILLISECONDS,
  login = new Login(credentials),
): Promise<Client> {
  const failed = (step: string, reason: string) => new UnreachableError([{ access, step, reason }]);
  let pinned: PinnedKey;
  try {
    pinned = parseHostKey(access.hostKey);
  } catch (error) {
    throw failed("reading its pinned key", (error as Error).message);
  }
  const started = Date.now();
  const sock = through && (await forward(through, access, milliseconds));
  const client = new Client();
  let seen: Buffer | undefined;
  let timer: NodeJS.Timeout | undefined;
  const loggingIn = `logging in as ${access.user}`;
  const isLoggedIn = await new Promise<boolean>((resolve, reject) => {
    const expire = (after: number, step: string, what: string) => {
      clearTimeout(timer);
      timer = setTimeout(() => reject(failed(step, `${what} within ${after / 1000} s`)), after);
    };
    expire(milliseconds, "connecting", "no answer");
    client.once("ready", () => resolve(true));
    // Stays for the connection's lifetime: an unhandled error event would crash the process.
    client.on("error", (error: Error & { level?: string }) => {
      if (seen !== undefined && !seen.equals(pinned.blob)) {
        reject(failed("checking its host key", refusal(access, pinned, seen)));
      } else if (/no matching host key/.test(error.message)) {
        reject(
          failed("checking its host key", `it offers no ${pinned.type} key, but one is pinned`),
        );
      } else if (error.level === "client-authentication" || TOO_MANY_KEYS.test(error.message)) {
        if (login.canContinue) return resolve(false);
        const advice = [access.user === "root" && rootAdvice(access.host), credentials.advice];
        const reason = ["the host accepts none of our keys", ...advice].filter(Boolean).join("; ");
        reject(failed(loggingIn, reason));
      } else if (error.level === "agent") {
        reject(
          failed(loggingIn, "the SSH agent has not signed; try again, and approve its request"),
        );
      } else {
        reject(failed("connecting", error.message));
      }
    });
    client.once("close", () =>
      reject(failed("connecting", "the connection was lost before login")),
    );
    client.connect({
      authHandler: login.handler(access.user, () =>
        expire(APPROVAL_SECONDS * 1000, loggingIn, "the SSH agent gave no approval"),
      ),
      ...KEEPALIVE,
      ...(sock ? { sock } : {}),
      host: access.address,
      port: access.port,
      username: access.user,
      readyTimeout: 0,
      algorithms: {
        serverHostKey: signatureAlgorithms(pinned.type) as ServerHostKeyAlgorithm[],
      },
      hostVerifier: (key: Buffer) => {
        seen = key;
        return key.equals(pinned.blob);
      },
    });
  })
    .catch((error: unknown) => {
      client.destroy();
      throw error;
    })
    .finally(() => clearTimeout(timer));
  if (!isLoggedIn) return openConnection(access, credentials, through, milliseconds, login);
  login.succeeded();
  client.setNoDelay(true);
  trace({ event: "connect", host: access.host, milliseconds: Date.now() - started });
  return client;
}

function refusal(access: HostAccess, pinned: PinnedKey, seen: Buffer): string {
  return (
    `expected ${fingerprint(pinned.blob)}, got ${fingerprint(seen)}. Either this is another machine, or ` +
    `it was reinstalled: compare with "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub" on the machine itself; if it matches, ` +
    `"${command("trust", `--stack STACK --replace ${access.host}`)}" writes the new key to hosts.${access.host}.hostKey in the inventory`
  );
}
