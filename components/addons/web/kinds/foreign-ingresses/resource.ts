import { kindResource } from "#provider/resource";
import type { OwnIngresses } from "../../foreign/ingresses";

export interface ForeignIngressesInputs {
  /** An administrator's; secret. */
  readonly kubeconfig: string;
  /** Those that the admission policy leaves alone. */
  readonly publicCharts: OwnIngresses["publicCharts"];
  readonly own: Omit<OwnIngresses, "publicCharts">;
}

/**
 * Waits until the admission policy for Ingresses is in force, which takes an API server a moment.
 * Its creation is refused while an Ingress from before the policy is public without saying so.
 * Delete does nothing.
 */
export class ForeignIngresses extends kindResource<ForeignIngressesInputs>(
  "croft:web:ForeignIngresses",
) {}
