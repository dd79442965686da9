import { kindResource } from "../../../../provider/resource";
import type { UpgradePlan } from "../../upgrade/inputs";
import type { Versions } from "../../upgrade/versions";

export interface ReleaseCheckInputs {
  /** Name of the Helm release. */
  readonly release: string;
  readonly namespace: string;
  /** An administrator's; secret. */
  readonly kubeconfig: string;
  /** The `revisionName` that Helm has left, since the release is checked whatever has made Helm run. A read has the newest one. */
  readonly revision: string;
  /** How long to wait for the pods; false for a chart, since Helm has waited. */
  readonly timeoutSeconds: number | false;
  /** How long to wait for the pods of a chart that restart for their configuration; false for a release from images. */
  readonly restartSeconds: number | false;
  /** Declared false. A read finds whether the last revision has yet to pass, or an upgrade was interrupted or has failed. */
  readonly unfinished: boolean | "unknown";
  /** A change of them is an upgrade. */
  readonly versions: Versions;
  readonly upgrade: UpgradePlan;
  /** The values of its secrets, which are masked in logs; secret. */
  readonly secrets: readonly string[];
}

/**
 * What follows Helm. It waits for the pods of a release from images, restarts those of a chart whose configuration has changed,
 * starts what is still stopped since the backup, and fails if a
 * web app gives a server error or no answer. Every later run repeats it until it has passed. Delete does nothing.
 */
export class ReleaseCheck extends kindResource<ReleaseCheckInputs, "unfinished">(
  "croft:releases:ReleaseCheck",
  { unfinished: false },
) {}
