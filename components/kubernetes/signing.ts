import { createPrivateKey, webcrypto } from "node:crypto";

/** Loaded late, since about one run a year needs the library. */
export async function loadX509() {
  await import("./x509-reflect.js");
  return import("@peculiar/x509");
}

/** What the library needs to sign a certificate. @param pem a private key, ECDSA on P-256 */
export async function signerOf(pem: string) {
  const key = createPrivateKey(pem).export({ type: "pkcs8", format: "der" });
  const signingAlgorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
  const signingKey = await webcrypto.subtle.importKey("pkcs8", key, signingAlgorithm, false, [
    "sign",
  ]);
  return { signingKey, signingAlgorithm };
}
