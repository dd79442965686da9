import { kindResource } from "../../../../provider/resource";
import type { Fingerprints } from "../../fingerprints";

/**
 * Keeps in the state what the shared resources were last applied from. By that, `croft up RELEASE` knows whether it needs them, and
 * whether they have other pending edits. It changes nothing on any host, and never shows a difference.
 */
export class AppliedSite extends kindResource<Fingerprints>("croft:partial-runs:AppliedSite") {}
