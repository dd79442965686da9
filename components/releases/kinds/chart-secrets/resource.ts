import { kindResource } from "#provider/resource";
import type { GeneratedKeys } from "../../charts/rendering";
import type { SecretsPlace } from "../../live/chart/secrets";

export interface ChartSecretsInputs {
  readonly release: string;
  readonly namespace: string;
  /** An administrator's; secret. */
  readonly kubeconfig: string;
  readonly place: SecretsPlace;
  /**
   * Of the local volume that has that place, so that a move is a change.
   * @default absent: it is on shared storage
   */
  readonly location?: string;
  readonly generated: GeneratedKeys;
  /** Helm's. Each may generate new values. */
  readonly revision: number;
  /** Declared empty. A read finds the Secrets whose values are not in the file. */
  readonly unkept: readonly string[];
}

/**
 * The copy of a chart's generated secrets beside its volumes. Delete does nothing, since the
 * volumes stay too.
 */
export class ChartSecrets extends kindResource<ChartSecretsInputs, "unkept">(
  "croft:releases:ChartSecrets",
  { unkept: [] },
) {}
