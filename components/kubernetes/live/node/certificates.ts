import { X509Certificate } from "node:crypto";
import { settled } from "../inputs";

/**
 * Of the certificates that only `pulumi up` renews. Apple's systems refuse a web app's if it is
 * above 825 days.
 */
export const validityDays = 820;

/**
 * They are renewed from this many days before they expire: at most once a year, and every run
 * leaves well over a year.
 */
export const renewalDays = 450;

/**
 * With less than this left, a renewal cannot wait. A kubelet renews its own certificate when 70 to
 * 90 per cent of a year are over, at least 36 days before it expires, so by then it has failed to.
 */
export const urgentDays = 30;

export const authorityAdvice = "Croft renews no CA; see docs/guides/upgrading.md#certificates.";

/** The certificate that the kubelet presents to the API. */
export const kubeletCertificate = "/var/lib/kubelet/pki/kubelet-client-current.pem";

/** One certificate, and when it expires. */
export interface CertificateExpiry {
  readonly name: string;
  /** Undefined if it is missing or not a certificate. */
  readonly end: Date | undefined;
  /**
   * Why it is unusable regardless of its expiry: "missing", "without its key", "issued to
   * system:kube-scheduler"; "" if usable.
   */
  readonly fault: string;
}

/**
 * PEM of the CA certificates, by file below pki/. Signatures of a CA that is not given are not
 * checked.
 */
type Authorities = Readonly<Partial<Record<string, string>>>;

/**
 * The expected common name of each client certificate, which the API takes as the user name. With
 * another identity's certificate, a component runs but lacks the permissions for its work.
 * @see kubernetes.io, "PKI certificates and requirements"
 */
const commonNames: Readonly<Partial<Record<string, string>>> = {
  "admin.conf": "kubernetes-admin",
  "controller-manager.conf": "system:kube-controller-manager",
  "scheduler.conf": "system:kube-scheduler",
};

/**
 * @param text what `certificate` printed, once or several times
 * @param node whose kubelet's certificate is among them. @default any node's
 */
export function certificateExpiries(
  text: string,
  authorities: Authorities = {},
  node?: string,
): CertificateExpiry[] {
  return text
    .split(/^# /m)
    .slice(1)
    .map((part) => {
      const [name = ""] = part.split("\n", 1);
      const certificate = parsed(pemOf("CERTIFICATE", part));
      if (certificate === undefined) return { name, end: undefined, fault: "missing" };
      const end = new Date(certificate.validTo);
      const authority = parsed(authorities[authorityOf(name)]);
      if (authority !== undefined && !certificate.verify(authority.publicKey))
        return { name, end, fault: "signed by another CA" };
      const commonName = /^CN=(.*)$/m.exec(certificate.subject)?.[1] ?? "nobody";
      const wanted = name === "kubelet" && node ? `system:node:${node}` : commonNames[name];
      if (wanted !== undefined && commonName !== wanted)
        return { name, end, fault: `issued to ${commonName}` };
      const key = certificate.publicKey.export({ type: "spki", format: "pem" }).toString().trim();
      const keyless = name.endsWith(".crt") && pemOf("PUBLIC KEY", part) !== key;
      return { name, end, fault: keyless ? "without its key" : "" };
    });
}

function pemOf(label: string, text: string): string | undefined {
  return new RegExp(`-----BEGIN ${label}-----[^]*?-----END ${label}-----`).exec(text)?.[0];
}

function parsed(pem: string | undefined): X509Certificate | undefined {
  try {
    return pem === undefined ? undefined : new X509Certificate(pem);
  } catch {
    return undefined;
  }
}

/** @see kubernetes.io, "PKI certificates and requirements" */
function authorityOf(name: string): string {
  if (name.startsWith("etcd/") || name === "apiserver-etcd-client.crt") return "etcd/ca.crt";
  return name === "front-proxy-client.crt" ? "front-proxy-ca.crt" : "ca.crt";
}

/**
 * Those that must be renewed now.
 * @param days how many those must have left that do not renew themselves
 */
export function dueCertificates(
  ends: readonly CertificateExpiry[],
  now = new Date(),
  days = renewalDays,
): string[] {
  return ends
    .filter(
      ({ name, end, fault }) =>
        fault !== "" ||
        end === undefined ||
        daysLeft(end, now) < (name === "kubelet" ? urgentDays : days),
    )
    .map(({ name }) => name)
    .sort();
}

/**
 * "valid", or what is due: "expires in 12 days (2026-12-03): admin.conf, apiserver.crt; missing:
 * etcd/peer.crt".
 */
export function certificateStatus(
  ends: readonly CertificateExpiry[],
  now = new Date(),
  days = renewalDays,
): string {
  const due = new Set(dueCertificates(ends, now, days));
  const groups = new Map<string, string[]>();
  for (const { name, end, fault } of ends.filter(({ name }) => due.has(name))) {
    const when = end === undefined || fault !== "" ? fault : `${left(end, now)} (${dayOf(end)})`;
    groups.set(when, [...(groups.get(when) ?? []), name]);
  }
  const descriptions = [...groups].map(([when, names]) => `${when}: ${names.sort().join(", ")}`);
  return descriptions.sort().join("; ") || settled.certificates;
}

function left(end: Date, now: Date): string {
  const days = daysLeft(end, now);
  return days < 0 ? "expired" : `expires in ${days} days`;
}

/** Whole days; negative after it has expired. */
function daysLeft(end: Date, now: Date): number {
  return Math.floor((end.getTime() - now.getTime()) / 86_400_000);
}

/** Day on which the first of them expires, "2027-11-21"; "" for none. */
export function firstExpiry(ends: readonly CertificateExpiry[]): string {
  const times = ends.flatMap(({ end }) => (end === undefined ? [] : [end.getTime()]));
  return times.length === 0 ? "" : dayOf(new Date(Math.min(...times)));
}

function dayOf(date: Date): string {
  return date.toISOString().slice(0, 10);
}
