/** Reads the Leases of releases. croft_lifecycle/lease.py writes them. */
import { existsSync, readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";
import { words } from "#provider/text";
import type { coordination, FromApi, Metadata } from "../../kubernetes/live/api/types";

/** Its value is the release's name. */
export const leaseLabel = "croft.internal/busy-release";

export const leasesPath = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

export const leasePath = (release: string) => `${leasesPath}/croft.release.${release}`;

export interface Lease {
  readonly metadata: Metadata<"labels" | "annotations">;
  readonly spec: FromApi<
    coordination.v1.LeaseSpec,
    "holderIdentity" | "renewTime" | "leaseDurationSeconds"
  >;
}

/** "backup", "upgrade", "restore" */
export const operationOf = ({ metadata }: Lease): string =>
  metadata.annotations["croft.internal/operation"]!;

const processOf = ({ metadata }: Lease) => metadata.annotations["croft.internal/process"] ?? "";

/** "a backup", "an upgrade" */
export const describeOperation = (lease: Lease): string =>
  `${/^[aeiou]/.test(operationOf(lease)) ? "an" : "a"} ${operationOf(lease)}`;

/** ", started on laptop" */
export const describeOrigin = (lease: Lease): string =>
  processOf(lease) && `, started on ${processOf(lease).split(" ")[0]}`;

/** Equal for two processes only if a PID means the same to both. */
function thisMachine(): string {
  const boot = "/proc/sys/kernel/random/boot_id";
  if (!existsSync(boot)) return hostname();
  return `${hostname()} ${readFileSync(boot, "utf8").trim()} ${readlinkSync("/proc/self/ns/pid")}`;
}

export const thisProcess = () => `${thisMachine()} ${process.pid}`;

/**
 * Whether its holder was a process of this workstation, and has ended. A command that is run again
 * need not wait for that Lease.
 */
export function isAbandoned(lease: Lease): boolean {
  const [, machine, pid] = /^(.*) (\d+)$/.exec(processOf(lease)) ?? [];
  if (machine !== thisMachine()) return false;
  try {
    return !process.kill(Number(pid), 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

export const isLive = (lease: Lease, now = Date.now()): boolean =>
  Date.parse(lease.spec.renewTime) + lease.spec.leaseDurationSeconds * 1000 > now &&
  !isAbandoned(lease);

/** By this variable, a command passes the holders of its Leases to its own `pulumi up`. */
export const inheritedVariable = "CROFT_LEASES";

export const inheritedHolder = (release: string): string | undefined =>
  words(process.env[inheritedVariable] ?? "").find((holding) => holding.startsWith(`${release}/`));

/**
 * These commands run Pulumi themselves, and would wait for the lock of the stack while `pulumi up`
 * waits for their Lease.
 * @throws Error if the Lease is of one
 */
export function refuseIfRunsPulumi(release: string, lease: Lease): void {
  if (["move", "rollback"].includes(operationOf(lease)))
    throw new Error(
      `${describeOperation(lease)} of ${release} is running${describeOrigin(lease)}; run \`npx croft up\` again when it has ended`,
    );
}
