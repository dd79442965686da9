import type * as pulumi from "@pulumi/pulumi";
import { kindResource } from "#provider/resource";
import type { ChartInputs } from "../../live/chart/render";
import type { UpgradePlan } from "../../upgrade/inputs";
import type { Versions } from "../../upgrade/versions";

export interface ReleaseObjectsInputs {
  readonly cluster: string;
  /** Name of the Helm release. */
  readonly release: string;
  readonly namespace: string;
  /** An administrator's; secret. The API is queried from the workstation, not through a host. */
  readonly kubeconfig: string;
  /** Other URLs of the same API, tried if the kubeconfig's does not answer. */
  readonly otherServers: readonly string[];
  /** A name in every API server's certificate: "api.lab.internal". */
  readonly serverName: string;
  /** Declared values of the release. */
  readonly values: Readonly<Record<string, unknown>>;
  /**
   * A read has those that the release's data belong to. A difference is an upgrade, which an update
   * prepares.
   */
  readonly versions: Versions;
  readonly upgrade: UpgradePlan;
  /** False for a release from images, and for a chart with `prerender: false`. */
  readonly chart: ChartInputs | false;
  /**
   * Of the values in a chart's Secret `RELEASE-secrets`; secret. An update restarts the pods that
   * use it. @default absent: it has none
   */
  readonly secretsDigest?: string;
  /** Never declared. @see migrations/helm-wait.ts */
  readonly takenOverAs?: string;
  /**
   * Whether any field of its objects may hold a secret, in which case differences quote no values.
   */
  readonly confidential: boolean;
  /**
   * Declared empty. A read has an entry for each field that differs, by "Kind namespace/name path",
   * and for each undeclared value: `{ "Deployment web/visits spec.replicas": "0, released as 2",
   * "Service web/visits": "missing" }`. If the newest revision failed or is unfinished, it has only
   * "revision" and the edits of containers.
   */
  readonly differences: Readonly<Record<string, string>>;
  /** Declared "compared"; if the comparison failed, a read returns the reason. */
  readonly comparison: string;
}

/**
 * The objects of a Helm release as in its newest deployed record. Helm itself compares only values
 * and chart, and never reads the objects again. What was deleted or edited is shown field by field
 * and restored; fields that were not released are left alone, except in the containers of a release
 * from images. Before Helm changes the versions, the release is backed up. Delete only waits until
 * the objects of a chart are gone, which Helm has deleted.
 */
export class ReleaseObjects extends kindResource<
  ReleaseObjectsInputs,
  "differences" | "comparison"
>("croft:releases:ReleaseObjects", { differences: {}, comparison: "compared" }, [
  "description",
  "takenOverAs",
]) {
  /** The description that the release is declared with: "Croft, instead of revision 7". */
  declare readonly description: pulumi.Output<string>;
  declare readonly takenOverAs: pulumi.Output<string>;
}
