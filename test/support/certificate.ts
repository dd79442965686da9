import { generateKeyPairSync, randomBytes, sign, X509Certificate } from "node:crypto";
import { isIPv4 } from "node:net";

/** PEM. */
export interface Certified {
  readonly certificate: string;
  readonly key: string;
}

/**
 * One element of DER. Node.js cannot issue certificates, and the libraries that can are
 * asynchronous.
 */
function der(tag: number, ...parts: readonly (Buffer | string)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const { length } = body;
  const size =
    length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length];
  return Buffer.concat([Buffer.from([tag, ...size]), body]);
}
const sequence = (...parts: readonly Buffer[]) => der(0x30, ...parts);
const oid = (hex: string) => der(6, Buffer.from(hex, "hex"));
const [commonName, subjectAltName, ecdsaWithSha256] = [
  oid("550403"),
  oid("551d11"),
  oid("2a8648ce3d040302"),
];

/**
 * A certificate that has signed itself, whose life begins and ends this many days from now.
 * @see RFC 5280, section 4.1
 */
export function certifiedFor(hostname: string, begin: number, end: number): Certified {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" });
  const day = (days: number) =>
    der(
      0x17,
      new Date(Date.now() + days * 86_400_000).toISOString().replace(/^..|[-:T]|\.\d+/g, ""),
    );
  const name = sequence(der(0x31, sequence(commonName, der(12, hostname))));
  const altName = isIPv4(hostname)
    ? der(0x87, Buffer.from(hostname.split(".").map(Number)))
    : der(0x82, hostname);
  const algorithm = sequence(ecdsaWithSha256);
  const body = sequence(
    der(0xa0, der(2, "\x02")),
    der(2, "\x01", randomBytes(8)),
    algorithm,
    name,
    sequence(day(begin), day(end)),
    name,
    publicKey.export({ type: "spki", format: "der" }),
    der(0xa3, sequence(sequence(subjectAltName, der(4, sequence(altName))))),
  );
  const signed = sequence(body, algorithm, der(3, "\0", sign("sha256", body, privateKey)));
  const key = String(privateKey.export({ type: "sec1", format: "pem" }));
  return { certificate: new X509Certificate(signed).toString(), key };
}
