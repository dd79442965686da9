import { kindResource } from "#provider/resource";

export interface LocalClaim {
  readonly host: string;
  readonly size: string;
  readonly accessModes: readonly string[];
}

export interface ChartVolumesInputs {
  readonly kubeconfig: string;
  /** The claims that get a local volume, by "NAMESPACE/NAME". */
  readonly local: Readonly<Record<string, LocalClaim>>;
  /** Those that get theirs from the provisioner. */
  readonly shared: readonly string[];
  /** Declared empty. A read returns what is wrong with each claim. */
  readonly problems: Readonly<Record<string, string>>;
}

/**
 * A PersistentVolume for each local claim of a chart, which is reserved for it. A binding cannot
 * change, so a claim that has moved is deleted and created again. It touches no data. Delete keeps
 * the volumes, since the claims of a StatefulSet outlast their release.
 */
export class ChartVolumes extends kindResource<ChartVolumesInputs, "problems">(
  "croft:releases:ChartVolumes",
  { problems: {} },
) {}
