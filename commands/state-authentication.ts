/**
 * The proof that a backup of the state comes from a workstation. Every host can write to the
 * backups, and none has the stack's passphrase or its state key. This is a stored format.
 */
import {
  createDecipheriv,
  createHash,
  createHmac,
  pbkdf2Sync,
  randomBytes,
  scrypt,
  scryptSync,
  timingSafeEqual,
} from "node:crypto";
import { parse } from "yaml";
import { z } from "zod";

/**
 * The files of a backup of the state, by name. The stack's name is in that of its configuration.
 */
export type StateFiles = ReadonlyMap<string, Buffer>;

/** The one of them that covers all others. */
export const proofFile = "authentication.json";

/** What a proof says about the files. */
export interface Origin {
  /** By the workstation's clock, in ISO 8601. */
  readonly time: string;
  readonly isOfFailedRun: boolean;
}

const proofSchema = z.object({
  time: z.string(),
  isOfFailedRun: z.boolean(),
  salt: z.string(),
  mac: z.string().regex(/^[0-9a-f]{64}$/),
});

const label = "croft state backup 1";

/**
 * A guess at the passphrase must be no cheaper here than with Pulumi's million rounds of PBKDF2. It
 * takes 128 MiB.
 */
const cost = { N: 2 ** 17, r: 8, p: 1, maxmem: 2 ** 28 };

function macOf(files: StateFiles, { time, isOfFailedRun }: Origin, key: Buffer): Buffer {
  const digests = [...files.keys()]
    .filter((name) => name !== proofFile)
    .sort()
    .map((name) => [name, createHash("sha256").update(files.get(name)!).digest("hex")]);
  return createHmac("sha256", key)
    .update(JSON.stringify([time, isOfFailedRun, digests]))
    .digest();
}

/** The key of a proof. */
export interface Signer {
  readonly salt: string;
  readonly key: Buffer;
}

/** @param secret the stack's passphrase, or its state key */
export function deriveSigner(secret: string): Promise<Signer> {
  const salt = randomBytes(16).toString("hex");
  return new Promise((resolve, reject) =>
    scrypt(secret, `${label}:${salt}`, 32, cost, (error, key) =>
      error ? reject(error) : resolve({ salt, key }),
    ),
  );
}

/** @returns the content of `proofFile` */
export function authenticate(files: StateFiles, origin: Origin, { salt, key }: Signer): string {
  return JSON.stringify({ ...origin, salt, mac: macOf(files, origin, key).toString("hex") });
}

/**
 * @returns undefined unless the files are as somebody with this passphrase has saved them. Anybody
 * has the empty one.
 */
export function verify(files: StateFiles, passphrase: string): Origin | undefined {
  const proof = parseProof(files);
  if (proof === undefined || passphrase === "") return undefined;
  const { salt, mac, ...origin } = proof;
  const isSignedWith = (secret: string) => {
    const key = scryptSync(secret, `${label}:${salt}`, 32, cost);
    return timingSafeEqual(macOf(files, origin, key), Buffer.from(mac, "hex"));
  };
  if (isSignedWith(passphrase)) return origin;
  const stateKey = decryptStateKey(files, passphrase);
  return isStateKey(stateKey) && isSignedWith(stateKey) ? origin : undefined;
}

/**
 * The stack secret that stands in for the passphrase, which Pulumi does not pass on to the program
 * if it was typed at its prompt.
 */
export const stateKeySetting = "stateKey";

/**
 * An intruder can put another ciphertext of the stack in the key's place, such as that of a secret
 * which hosts know, or of a text that a refresh has brought from a host into the state. None of
 * these begins like this: the state's secrets are JSON.
 */
export const stateKeyPrefix = "croft-state-key-";

export const isStateKey = (value: string | undefined): value is string =>
  value !== undefined && new RegExp(`^${stateKeyPrefix}[0-9a-f]{32,}$`).test(value);

const settingsSchema = z.object({
  encryptionsalt: z.string(),
  config: z.object({ [`croft:${stateKeySetting}`]: z.object({ secure: z.string() }) }),
});

/**
 * @param settings the text of Pulumi.STACK.yaml
 * @returns undefined unless that has a state key under a passphrase
 */
export function encryptedStateKey(settings: string) {
  const { data } = settingsSchema.safeParse(parse(settings));
  return data && { salt: data.encryptionsalt, value: Object.values(data.config)[0]!.secure };
}

/** @see pkg/secrets/passphrase and sdk/go/common/resource/config/crypt.go of Pulumi */
function decryptStateKey(files: StateFiles, passphrase: string): string | undefined {
  const [, settings] = [...files].find(([name]) => /^Pulumi\..+\.yaml$/.test(name)) ?? [];
  const field = (text: string, index: number) => Buffer.from(text.split(":")[index]!, "base64");
  try {
    const { salt, value } = encryptedStateKey(String(settings))!;
    const key = pbkdf2Sync(passphrase, field(salt, 1), 1_000_000, 32, "sha256");
    const [nonce, sealed] = [field(value, 1), field(value, 2)];
    const decipher = createDecipheriv("aes-256-gcm", key, nonce, { authTagLength: 16 });
    decipher.setAuthTag(sealed.subarray(-16));
    return String(Buffer.concat([decipher.update(sealed.subarray(0, -16)), decipher.final()]));
  } catch {
    // The file has none, or the passphrase is another.
    return undefined;
  }
}

function parseProof(files: StateFiles) {
  try {
    return proofSchema.parse(JSON.parse(String(files.get(proofFile))));
  } catch {
    return undefined;
  }
}
