import { kindResource } from "#provider/resource";
import type { Fingerprints } from "../../fingerprints";

export interface AppliedSiteInputs extends Fingerprints {
  /**
   * That of Pulumi's kubernetes plugin; a secret.
   * @default absent: the site has no objects of that plugin
   */
  readonly kubeconfig?: string;
}

/**
 * Keeps in the state what the shared resources were last applied from. By that, `croft up RELEASE`
 * knows whether it needs them, and whether they have other pending edits. It changes nothing on any
 * host, and never shows a difference. It fails a run that has skipped an edit, because it began
 * without the Kubernetes API.
 */
export class AppliedSite extends kindResource<AppliedSiteInputs>(
  "croft:partial-runs:AppliedSite",
) {}
