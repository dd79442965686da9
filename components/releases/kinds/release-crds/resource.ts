import { kindResource } from "#provider/resource";
import type { ChartMetadata } from "../../upgrade/versions";

export interface ReleaseCrdsInputs {
  readonly release: string;
  /** An administrator's; secret. */
  readonly kubeconfig: string;
  readonly chart: ChartMetadata;
  /**
   * A digest of each, by name. A read has "missing", "edited" or "not compared yet" in its place.
   */
  readonly definitions: Readonly<Record<string, string>>;
  /**
   * The definitions as JSON, relative to the project. They may have megabytes, so the state has
   * none.
   */
  readonly file: string;
  /** For each definition that other releases have too, their names. */
  readonly sharedWith: Readonly<Record<string, readonly string[]>>;
}

/**
 * The CRDs in a chart's `crds/`, which Helm creates but never upgrades. Delete does nothing, since
 * their objects would go with them.
 */
export class ReleaseCrds extends kindResource<ReleaseCrdsInputs>("croft:releases:ReleaseCrds") {}
