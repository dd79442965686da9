import { X509Certificate } from "node:crypto";
import type { CertificateInputs } from "./inputs";

/**
 * The certificate as the cluster has it.
 * @param list what kubectl prints for `certificateList`
 * @returns undefined if there is none
 */
export function observeCertificate(
  declared: CertificateInputs,
  list: string,
  now = new Date(),
): CertificateInputs | undefined {
  const row = list.split("\n").find((line) => line.startsWith(`${declared.secret} `));
  if (row === undefined) return undefined;
  const [, server = "", , base64 = ""] = row.split(" ");
  const certificate = parsed(Buffer.from(base64, "base64"));
  if (certificate === undefined) return { ...declared, server, standing: "damaged" };
  const { subjectAltName = "" } = certificate;
  const names = subjectAltName.replaceAll("DNS:", "").split(", ").sort().join(",");
  return { ...declared, server, hostname: names, standing: statusOf(certificate, now) };
}

function parsed(pem: Buffer): X509Certificate | undefined {
  try {
    return new X509Certificate(pem);
  } catch {
    return undefined;
  }
}

/**
 * Renewal begins when a third of the lifetime is left. If only a sixth is left, something is
 * blocking it.
 */
function statusOf({ validFrom, validTo }: X509Certificate, now: Date): string {
  const [start, end] = [Date.parse(validFrom), Date.parse(validTo)];
  if (now.getTime() <= end - (end - start) / 6) return "in time";
  const day = new Date(end).toISOString().slice(0, 10);
  return `${now.getTime() > end ? "expired" : "expires"} ${day}`;
}
