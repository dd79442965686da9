import type { Host, Role } from "../../inventory/site";

/** The operating system, the kubelet and containerd. */
const baseMiB = 384;

/**
 * Daemons outside the cluster. A control plane has none: its own are pods, so a reservation would
 * take memory from them.
 */
const roleMiB: Partial<Record<Role, number>> = { storage: 1024, monitoring: 256 };

/**
 * Memory of a node that pods may neither request nor use. It is about what the daemons need when
 * they are idle: more would take memory that the pods of a small or full node are using. It depends
 * only on roles, since a change restarts the kubelet.
 * @see kubernetes.io, "Reserve Compute Resources for System Daemons"
 */
export const reservedMemoryMiB = ({ roles }: Pick<Host, "roles">): number =>
  roles.reduce((sum, role) => sum + (roleMiB[role] ?? 0), baseMiB);

/** With less available memory, the kubelet evicts pods. Pods cannot request this part either. */
export const evictionMiB = 100;
