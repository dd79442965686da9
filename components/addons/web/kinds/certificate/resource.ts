import { kindResource } from "#provider/resource";
import type { CertificateInputs } from "../../live/acme/inputs";

/**
 * A web app's ACME certificate. Its key is generated on a control plane and stored only in the
 * cluster, never in the Pulumi state. The control planes renew it by themselves. Delete removes it
 * from the cluster.
 */
export class Certificate extends kindResource<CertificateInputs, "standing">(
  "croft:web:Certificate",
  { standing: "in time" },
) {}
