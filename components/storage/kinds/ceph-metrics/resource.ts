import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import { settled } from "../../live/settled";

export interface CephMetricsInputs {
  readonly members: readonly HostAccess[];
  /**
   * Where the managers expose Ceph's metrics: "http://127.0.0.1:9283/", the same on each of their
   * hosts; or "nowhere".
   */
  readonly served: string;
}

/**
 * The managers' module `prometheus`, which listens on loopback only; other hosts reach it through a
 * relay. Delete disables it.
 * @see docs.ceph.com, "Prometheus Module"
 */
export class CephMetrics extends kindResource<CephMetricsInputs, "served">(
  "croft:storage:CephMetrics",
  settled.metrics,
) {}
