import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { authorityLifetime, leafLifetime, warnOfExpiry } from "./certificate-lifetimes";
import { renderApiServerFiles } from "./hardening";
import type { Authorities } from "./live/node/files";
import { loadX509, signerOf } from "./signing";

/** kubeadm's names for them. @see kubernetes.io, "PKI certificates and requirements" */
const commonNames = { ca: "kubernetes", etcd: "etcd-ca", "front-proxy": "front-proxy-ca" } as const;

/** kubeadm binds this group to cluster-admin; somebody may delete that role binding. */
const administrators = "kubeadm:cluster-admins";

/** The API server authorises this group without any role binding. */
const masters = "system:masters";

/**
 * The parts of a cluster that must outlive its hosts: whoever has these can rebuild any of them.
 *
 * Creates: three certificate authorities (key and certificate each, valid for ten years), the key
 * that signs service account tokens, and key and certificate of an administrator and a
 * super-administrator.
 *
 * Delete removes them from the state.
 */
export class ClusterAuthorities extends pulumi.ComponentResource {
  static readonly type = "croft:kubernetes:ClusterAuthorities";
  /** Certificate of the cluster's CA, PEM. */
  readonly authority: pulumi.Output<string>;
  /** Files by path below /etc/kubernetes/pki; secret. */
  readonly files: pulumi.Output<Authorities>;
  /** For people. Without its role binding, it has no permissions. */
  readonly administrator: Client;
  /**
   * For Croft itself: repairing a cluster must not depend on a role binding that somebody may have
   * deleted.
   */
  readonly superAdministrator: Client;
  private readonly ca: Authority;

  constructor(name: string, opts?: pulumi.ComponentResourceOptions) {
    super(ClusterAuthorities.type, name, {}, opts);
    const ca = this.authorityOf(name, "ca");
    const etcd = this.authorityOf(name, "etcd");
    const frontProxy = this.authorityOf(name, "front-proxy");
    const serviceAccount = this.key(`${name}-service-account`);

    this.ca = ca;
    this.authority = ca.certPem;
    this.administrator = this.client(`${name}-administrator`, "croft", administrators);
    const own = this.client(`${name}-super-administrator`, "croft-super", masters);
    this.superAdministrator = { ...own, certificate: knownInPreview(own.certificate, own.request) };
    // The other two CAs were created with it, and expire with it.
    warnOfExpiry("the cluster", ca.resource, [this.administrator]);
    this.files = pulumi.secret(
      pulumi
        .all({
          "ca.crt": ca.certPem,
          "ca.key": ca.key,
          "etcd/ca.crt": etcd.certPem,
          "etcd/ca.key": etcd.key,
          "front-proxy-ca.crt": frontProxy.certPem,
          "front-proxy-ca.key": frontProxy.key,
          "sa.key": serviceAccount.privateKeyPem,
          "sa.pub": serviceAccount.publicKeyPem,
        })
        .apply((files) => ({ ...files, ...renderApiServerFiles(files["ca.key"]!) })),
    );
    this.registerOutputs({ authority: this.authority });
  }

  private key(name: string): tls.PrivateKey {
    return new tls.PrivateKey(name, { algorithm: "ECDSA", ecdsaCurve: "P256" }, { parent: this });
  }

  private authorityOf(name: string, which: keyof typeof commonNames): Authority {
    const key = this.key(`${name}-${which}`).privateKeyPem;
    const certificate = new tls.SelfSignedCert(
      `${name}-${which}`,
      {
        privateKeyPem: key,
        subject: { commonName: commonNames[which] },
        isCaCertificate: true,
        setSubjectKeyId: true,
        ...authorityLifetime,
        allowedUses: ["digital_signature", "key_encipherment", "cert_signing"],
      },
      { parent: this },
    );
    return { key, certPem: certificate.certPem, resource: certificate };
  }

  /** A key and a client certificate for this user and group. */
  client(name: string, user: string, group: string): Client {
    const { ca } = this;
    const key = this.key(name);
    const request = new tls.CertRequest(
      name,
      {
        privateKeyPem: key.privateKeyPem,
        subject: { commonName: user, organization: group },
      },
      { parent: this },
    );
    const signing = {
      certRequestPem: request.certRequestPem,
      caPrivateKeyPem: ca.key,
      caCertPem: ca.certPem,
    };
    const certificate = new tls.LocallySignedCert(
      name,
      {
        ...signing,
        ...leafLifetime,
        allowedUses: ["digital_signature", "key_encipherment", "client_auth"],
      },
      { parent: this },
    );
    return {
      certificate: certificate.certPem,
      key: key.privateKeyPem,
      validityEndTime: certificate.validityEndTime,
      request: pulumi.output(signing),
    };
  }
}

/** Certificate and key, PEM; the key is secret. */
export interface Client {
  readonly certificate: pulumi.Output<string>;
  readonly validityEndTime: pulumi.Output<string>;
  readonly key: pulumi.Output<string>;
  readonly request: pulumi.Output<SigningRequest>;
}

interface Authority {
  readonly key: pulumi.Output<string>;
  readonly certPem: pulumi.Output<string>;
  readonly resource: tls.SelfSignedCert;
}

/** What a client certificate is issued from, all PEM. The CA's key is ECDSA on P-256. */
interface SigningRequest {
  readonly certRequestPem: string;
  readonly caPrivateKeyPem: string;
  readonly caCertPem: string;
}

/**
 * A client certificate that is known even in the preview of its renewal, where a substitute takes
 * its place. With an unknown kubeconfig, the engine does not configure the Kubernetes provider. It
 * then shows an update of nearly every object and release, and Croft's own checks cannot read the
 * cluster. The substitute is never stored, and stays unknown as long as the CA is.
 */
function knownInPreview(
  certificate: pulumi.Output<string>,
  request: pulumi.Output<SigningRequest>,
): pulumi.Output<string> {
  if (!pulumi.runtime.isDryRun()) return certificate;
  return pulumi
    .output(isKnown(certificate))
    .apply((known) => (known ? certificate : request.apply(issueSubstitute)));
}

/**
 * The SDK skips `apply` for an unknown value, and can tell whether the result is secret only after
 * that.
 */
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
