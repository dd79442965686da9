import * as pulumi from "@pulumi/pulumi";
import { loadX509, signerOf } from "./signing";

/** What a client certificate is issued from, all PEM. The CA's key is ECDSA on P-256. */
export interface SigningRequest {
  readonly certRequestPem: string;
  readonly caPrivateKeyPem: string;
  readonly caCertPem: string;
}

/**
 * A client certificate that is known even in the preview of its renewal, where a substitute takes its place. With an unknown
 * kubeconfig, the engine does not configure the Kubernetes provider. It then shows an update of nearly every object and release,
 * and Croft's own checks cannot read the cluster. The substitute is never stored, and stays unknown as long as the CA is.
 */
export function knownInPreview(
  certificate: pulumi.Output<string>,
  request: pulumi.Output<SigningRequest>,
): pulumi.Output<string> {
  if (!pulumi.runtime.isDryRun()) return certificate;
  return pulumi
    .output(isKnown(certificate))
    .apply((known) => (known ? certificate : request.apply(issueSubstitute)));
}

/** The SDK skips `apply` for an unknown value, and can tell whether the result is secret only after that. */
async function isKnown(output: pulumi.Output<unknown>): Promise<boolean> {
  let applied = false;
  await pulumi.isSecret(output.apply(() => (applied = true)));
  return applied;
}

async function issueSubstitute(pems: SigningRequest): Promise<string> {
  const x509 = await loadX509();
  const request = new x509.Pkcs10CertificateRequest(pems.certRequestPem);
  const ca = new x509.X509Certificate(pems.caCertPem);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: request.subjectName,
    publicKey: request.publicKey,
    issuer: ca.subjectName,
    notBefore: ca.notBefore,
    notAfter: ca.notAfter,
    extensions: [new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.clientAuth])],
    ...(await signerOf(pems.caPrivateKeyPem)),
  });
  return certificate.toString("pem");
}
