import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "#provider/access";
import { type InputsOf, KindResource } from "#provider/resource";
import { type KeptPools, declaredPoolDefaults } from "../../live/kept-pools";

export interface CephObjectStoreInputs extends KeptPools {
  readonly members: readonly HostAccess[];
  /** The gateways' service, which names its daemons: "objects". */
  readonly store: string;
  /** True: the inventory allows delete to destroy the data. */
  readonly erase: boolean;
}

type Fixed = Exclude<keyof KeptPools, "pools">;

/**
 * The pools of the object storage, with all buckets and users. Its gateways are a CephService.
 * Delete destroys the data and is refused unless `erase` is set.
 */
export class CephObjectStore extends KindResource<CephObjectStoreInputs> {
  static readonly type = "croft:storage:CephObjectStore";
  constructor(
    name: string,
    inputs: InputsOf<Omit<CephObjectStoreInputs, "pools" | Fixed>> &
      Pick<CephObjectStoreInputs, "pools">,
    opts?: pulumi.CustomResourceOptions,
  ) {
    super(CephObjectStore.type, name, { ...declaredPoolDefaults(inputs.pools), ...inputs }, opts);
  }
}
