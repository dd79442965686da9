import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "#provider/access";
import { type InputsOf, KindResource } from "#provider/resource";
import { type KeptPools, declaredPoolDefaults } from "../../live/kept-pools";

export interface CephFilesystemInputs extends KeptPools {
  readonly members: readonly HostAccess[];
  readonly filesystem: string;
  /** Metadata servers that are active at a time; the others stand by. Declared 1. */
  readonly ranks: number;
  /** Declared true; false after `ceph fs fail`, when no metadata server may serve it. */
  readonly joinable: boolean;
  /** True: the inventory allows delete to destroy the data. */
  readonly erase: boolean;
}

type Fixed = Exclude<keyof KeptPools, "pools"> | "ranks" | "joinable";

/**
 * A CephFS with one metadata and one data pool, "cephfs.NAME.meta" and "cephfs.NAME.data", named as
 * by `ceph fs volume create`. Its metadata servers are a CephService. Delete destroys the data and
 * is refused unless `erase` is set.
 */
export class CephFilesystem extends KindResource<CephFilesystemInputs> {
  static readonly type = "croft:storage:CephFilesystem";
  constructor(
    name: string,
    inputs: InputsOf<Omit<CephFilesystemInputs, "pools" | Fixed>> &
      Pick<CephFilesystemInputs, "pools">,
    opts?: pulumi.CustomResourceOptions,
  ) {
    const fixed = { ...declaredPoolDefaults(inputs.pools), ranks: 1, joinable: true };
    super(CephFilesystem.type, name, { ...fixed, ...inputs }, opts);
  }
}
