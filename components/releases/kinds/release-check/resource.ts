import { kindResource } from "../../../../provider/resource";
import type { UpgradePlan } from "../../upgrade/inputs";
import type { Versions } from "../../upgrade/versions";

export interface ReleaseCheckInputs {
  /** Name of the Helm release. */
  readonly release: string;
  readonly namespace: string;
  /** An administrator's; secret. */
  readonly kubeconfig: string;
  /** Declared false. A read finds whether an earlier upgrade was interrupted, or has failed. */
  readonly unfinished: boolean;
  /** A change of them is an upgrade. */
  readonly versions: Versions;
  readonly upgrade: UpgradePlan;
  /** The values of its secrets, which are masked in logs; secret. */
  readonly secrets: readonly string[];
}

/**
 * The end of an upgrade, after Helm. It starts what is still stopped since the backup, and fails if a web app that answered
 * before does not answer now. Every later run repeats a check that has failed. Delete does nothing.
 */
export class ReleaseCheck extends kindResource<ReleaseCheckInputs, "unfinished">(
  "croft:releases:ReleaseCheck",
  { unfinished: false },
) {}
