import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephServiceInputs {
  readonly members: readonly HostAccess[];
  /** As the orchestrator names it: "mon", "mgr", "mds.home", "rgw.objects". */
  readonly service: string;
  /** Its specification, a YAML document as `ceph orch ls --export` prints it. */
  readonly specification: string;
  /** Hosts that must run a daemon of it, sorted. */
  readonly hosts: readonly string[];
  /** For the service "mon": the monitors that may not become leader, sorted. */
  readonly disallowedLeaders: readonly string[];
}

/**
 * One service of Ceph's orchestrator: where its daemons run. Read takes the specification from the
 * orchestrator, and the running daemons from the monitors, which know them without delay. Delete
 * leaves monitors and managers to the deletion of the cluster, and removes other services.
 */
export class CephService extends kindResource<CephServiceInputs>("croft:storage:CephService") {}
