/**
 * The proof that a backup of the state comes from a workstation. Every host can write to the backups, and none has the stack's
 * passphrase. This is a stored format.
 */
import {
  createHash,
  createHmac,
  randomBytes,
  scrypt,
  scryptSync,
  timingSafeEqual,
} from "node:crypto";
import { z } from "zod";

/** The files of a backup of the state, by name. The stack's name is in that of its configuration. */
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

/** A guess at the passphrase must be no cheaper here than with Pulumi's million rounds of PBKDF2. It takes 128 MiB. */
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

const keys = new Map<string, Promise<{ salt: string; key: Buffer }>>();

/** Derived once in a process, in the background, so that a caller can ask for it ahead of time. */
export function signingKey(passphrase: string) {
  if (!keys.has(passphrase)) {
    const salt = randomBytes(16).toString("hex");
    const derived = new Promise<Buffer>((resolve, reject) =>
      scrypt(passphrase, `${label}:${salt}`, 32, cost, (error, key) =>
        error ? reject(error) : resolve(key),
      ),
    );
    keys.set(
      passphrase,
      derived.then((key) => ({ salt, key })),
    );
  }
  return keys.get(passphrase)!;
}

/** @returns the content of `proofFile` */
export async function authenticate(
  files: StateFiles,
  origin: Origin,
  passphrase: string,
): Promise<string> {
  const { salt, key } = await signingKey(passphrase);
  return JSON.stringify({ ...origin, salt, mac: macOf(files, origin, key).toString("hex") });
}

/** @returns undefined unless the files are as somebody with this passphrase has saved them. Anybody has the empty one. */
export function verify(files: StateFiles, passphrase: string): Origin | undefined {
  const proof = parseProof(files);
  if (proof === undefined || passphrase === "") return undefined;
  const { salt, mac, ...origin } = proof;
  const key = scryptSync(passphrase, `${label}:${salt}`, 32, cost);
  return timingSafeEqual(macOf(files, origin, key), Buffer.from(mac, "hex")) ? origin : undefined;
}

function parseProof(files: StateFiles) {
  try {
    return proofSchema.parse(JSON.parse(String(files.get(proofFile))));
  } catch {
    return undefined;
  }
}
