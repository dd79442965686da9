import { kindResource } from "#provider/resource";
import type { UpgradePlan } from "../../upgrade/inputs";
import type { Versions } from "../../upgrade/versions";

export interface ReleaseCheckInputs {
  /** Name of the Helm release. */
  readonly release: string;
  readonly namespace: string;
  /** An administrator's; secret. */
  readonly kubeconfig: string;
  /**
   * The `revisionName` that Helm has left, since the release is checked whatever has made Helm run.
   * A read has the newest one.
   */
  readonly revision: string;
  readonly isChart: boolean;
  /** How long to wait for the pods. */
  readonly timeoutSeconds: number;
  /**
   * Whether it is a chart that an earlier Croft has installed as it is declared, and has waited
   * for.
   */
  readonly isTakenOver: boolean;
  /** As in its ReleaseObjects, since a change restarts pods without Helm. */
  readonly secretsDigest?: string;
  /**
   * Declared false. A read finds whether the last revision has yet to pass, or an upgrade was
   * interrupted or has failed.
   */
  readonly unfinished: boolean | "unknown";
  /** A change of them is an upgrade. */
  readonly versions: Versions;
  readonly upgrade: UpgradePlan;
  /** The values of its secrets, which are masked in logs; secret. */
  readonly secrets: readonly string[];
}

/**
 * What follows Helm. It restarts the pods of a chart whose configuration has changed, waits for the
 * release's workloads, starts what is still stopped since the backup, and fails if a web app gives
 * a server error or no answer. Every later run repeats it until it has passed. Delete begins to
 * watch the removal of a chart.
 */
export class ReleaseCheck extends kindResource<ReleaseCheckInputs, "unfinished">(
  "croft:releases:ReleaseCheck",
  { unfinished: false },
) {}
