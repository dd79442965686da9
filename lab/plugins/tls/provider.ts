// Must be first: the X.509 library that the other modules import does not load without it.
import "#components/kubernetes/x509-reflect";
import type { InvokeAnswer, InvokeCall } from "#provider/grpc/handlers";
import type { StandIn, StandInResource } from "../stand-in";
import { pluginVersions } from "#artifacts/versions";
import { CERT_REQUEST } from "./cert-request";
import { generatedResource } from "./generated";
import { algorithmOf, parsePrivateKey } from "./keys";
import { LOCALLY_SIGNED_CERT } from "./locally-signed-cert";
import { PRIVATE_KEY, publicKeyId, publicKeyOutputs } from "./private-key";
import { SELF_SIGNED_CERT } from "./self-signed-cert";

const RESOURCES: Readonly<Record<string, StandInResource>> = {
  "tls:index/privateKey:PrivateKey": generatedResource(PRIVATE_KEY),
  "tls:index/selfSignedCert:SelfSignedCert": generatedResource(SELF_SIGNED_CERT),
  "tls:index/certRequest:CertRequest": generatedResource(CERT_REQUEST),
  "tls:index/locallySignedCert:LocallySignedCert": generatedResource(LOCALLY_SIGNED_CERT),
};

/**
 * All resources of @pulumi/tls and getPublicKey. Not getCertificate, OpenSSH keys as input, or
 * write-only keys.
 */
export const TLS: StandIn = {
  name: "tls",
  version: pluginVersions["tls"]!,
  resource: (type) => RESOURCES[type],
  functions: { "tls:index/getPublicKey:getPublicKey": publicKey },
};

function publicKey({ args }: InvokeCall): InvokeAnswer {
  const pem = args["privateKeyPem"];
  if (typeof pem !== "string") {
    const reason = "is required; this stand-in for the tls plugin reads PEM keys only";
    return { failures: [{ property: "privateKeyPem", reason }] };
  }
  const key = parsePrivateKey(pem, "private key PEM");
  const algorithm = algorithmOf(key);
  return { result: { algorithm, id: publicKeyId(key), ...publicKeyOutputs(key) } };
}
