import { readFileSync } from "node:fs";
import { type ParsedKey, utils } from "ssh2";
import { CredentialsError } from "./errors";

/** A key to log in with; never part of the state. */
export interface Identity {
  /** A private key, or with `agent` a public one. */
  readonly key: ParsedKey;
  /** Its path, or its comment in the agent. */
  readonly name: string;
  /** Socket of the agent that signs. @default absent: this process does */
  readonly agent?: string;
}

/** As in authorized_keys, without a comment. */
export const publicKeyOf = ({ key }: Pick<Identity, "key">): string =>
  `${key.type} ${key.getPublicSSH().toString("base64")}`;

/** A private or public key, or why the file has none that ssh2 can use. */
export function readKey(path: string, passphrase?: string): ParsedKey | Error {
  try {
    return [utils.parseKey(readFileSync(path), passphrase)].flat()[0] ?? new Error("it is empty");
  } catch (error) {
    return error as Error;
  }
}

/** The key of CROFT_SSH_KEY. @throws CredentialsError saying what to set */
export function namedKey(path: string, passphrase: string | undefined): ParsedKey {
  const key = readKey(path, passphrase);
  if (key instanceof Error)
    throw new CredentialsError(`CROFT_SSH_KEY: ${path} ${faultOf(key, passphrase)}`);
  return key;
}

/** Turns the library's message, which says what it found, into what to do. */
function faultOf({ code, message }: NodeJS.ErrnoException, passphrase: string | undefined): string {
  if (code === "ENOENT") return "does not exist; use the path of a private key";
  if (code === "EISDIR") return "is a directory; use the path of a private key in it";
  if (code === "EACCES") return "is not readable by you; use a private key that is";
  if (/no passphrase given/i.test(message))
    return "is protected by a passphrase; set CROFT_SSH_KEY_PASSPHRASE to it, or use an agent";
  if (passphrase !== undefined && /passphrase|decrypt|integrity/i.test(message))
    return "cannot be decrypted with CROFT_SSH_KEY_PASSPHRASE; set that to its passphrase";
  if (/unsupported key format/i.test(message))
    return "is not a private key; use one that ssh-keygen created";
  return `cannot be read as a private key: ${message}`;
}
