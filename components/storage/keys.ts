import { createHash } from "node:crypto";

/** 32 bytes derived from a key, different for each purpose. */
function derived(purpose: string, privateKey: string): Buffer {
  return createHash("sha256").update(`croft ${purpose}\0`).update(privateKey.trim()).digest();
}

/**
 * A client key in Ceph's own format, derived from a private key that is used for nothing else. It
 * is known before the cluster exists, and stays the same when the cluster is rebuilt.
 * Little-endian: type 1 (AES), time of creation (0), length 16, 16 bytes of secret.
 * @param client derives a different key for each of several clients
 * @see CryptoKey::encode in Ceph's auth/Crypto.cc
 */
export function cephKey(privateKey: string, client = ""): string {
  const head = Buffer.alloc(12);
  head.writeUInt16LE(1, 0);
  head.writeUInt16LE(16, 10);
  return Buffer.concat([
    head,
    derived(`ceph client${client}`, privateKey).subarray(0, 16),
  ]).toString("base64");
}

/** The credentials of an S3 client. */
export interface ObjectKeys {
  /** Twenty digits and letters A-F. */
  readonly accessKey: string;
  /** Forty letters and digits. */
  readonly secretKey: string;
}

/**
 * Keys in the form that S3 clients expect, derived from a private key that is used for nothing
 * else.
 */
export function objectKeys(privateKey: string): ObjectKeys {
  const secret = derived("object secret", privateKey).subarray(0, 30).toString("base64");
  return {
    accessKey: derived("object access", privateKey).toString("hex").slice(0, 20).toUpperCase(),
    // Some clients do not escape these characters in a URL.
    secretKey: secret.replaceAll("+", "x").replaceAll("/", "y"),
  };
}

/**
 * The cluster's fsid, a UUID of version 8 (RFC 9562, section 5.8), derived from the orchestrator's
 * public key. It is known before the cluster exists, and differs between stacks even if their sites
 * have the same name.
 */
export function clusterId(publicKey: string): string {
  const bytes = derived("ceph cluster", publicKey).subarray(0, 16);
  bytes[6] = (bytes[6]! & 0x0f) | 0x80;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = bytes.toString("hex");
  return [8, 12, 16, 20, 32].map((end, i) => hex.slice([0, 8, 12, 16, 20][i], end)).join("-");
}
