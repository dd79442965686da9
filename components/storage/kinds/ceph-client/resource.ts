import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephClientInputs {
  readonly members: readonly HostAccess[];
  /** Without "client.": "home". */
  readonly client: string;
  /** Ceph's own key format, base64. A secret. */
  readonly key: string;
  /** Daemon type to what the client may do there: {mon: "allow r fsname=home"}. */
  readonly caps: Readonly<Record<string, string>>;
}

/** A client of the cluster with a key that the Pulumi program knows. Delete revokes its access. */
export class CephClient extends kindResource<CephClientInputs>("croft:storage:CephClient") {}
