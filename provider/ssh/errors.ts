import { command } from "../../inventory/suggest";
import type { HostAccess } from "../access";
import { bracketed } from "../text";
import type { Ending } from "./exchange";

/** What went wrong, and in which step of reaching a host. */
export interface Failure {
  readonly access: HostAccess;
  /** Gerund: "connecting", "checking its host key", "logging in as root". */
  readonly step: string;
  readonly reason: string;
}

/**
 * Whether a machine does not respond at all. One that is starting or shutting down refuses
 * connections, or closes them.
 */
export function isSilent({ step, reason }: Failure): boolean {
  return step.startsWith("connecting") && !/refused|ECONNRESET|handshake|lost before/i.test(reason);
}

/** A host cannot be reached now. Others may be tried instead. */
export class UnreachableError extends Error {
  constructor(readonly failures: readonly Failure[]) {
    super(failures.map(describeFailure).join("\n"));
    this.name = "UnreachableError";
  }
}

/**
 * A host that accepts the login but runs no commands. Callers treat it as unreachable.
 * @param output what it printed instead; sudo's last line starts with "sudo: " in every language
 * @param ended quoted if it printed nothing
 */
export function unusable(access: HostAccess, output: string, ended?: Ending): UnreachableError {
  const refused = output.split("\n").at(-1)?.startsWith("sudo: ") === true;
  const hint = refused ? ` (${sudoAdvice(access.user)})` : "";
  const step = `running commands as ${access.user}`;
  const end = typeof ended === "string" ? ended : `exit code ${ended?.code}`;
  return new UnreachableError([{ access, step, reason: `${output || end}${hint}` }]);
}

/** A host that has begun a read and not finished it. Callers treat it as unreachable. */
export function timedOut(access: HostAccess, step: string, seconds: number): UnreachableError {
  const reason = `no answer within ${seconds} s: it is overloaded, or a disk or mount hangs; check \`uptime\` and \`dmesg\` there, and run this again`;
  return new UnreachableError([{ access, step, reason }]);
}

const sudoAdvice = (user: string) =>
  `allow ${user} to use sudo without a password: on Raspberry Pi OS by "sudo raspi-config nonint do_sudo_pass 1", ` +
  `elsewhere by "echo '${user} ALL=(ALL) NOPASSWD: ALL' | sudo tee /etc/sudoers.d/croft"`;

/** No host can be reached: we have no usable credentials. */
export class CredentialsError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "CredentialsError";
  }
}

/** Another resource has already reported the cause. */
export class AlreadyReportedError extends Error {
  constructor(what: string) {
    super(`${what}, as reported above`);
    this.name = "AlreadyReportedError";
  }
}

/** A host is needed that the inventory declares offline or stopped. */
export class OfflineError extends Error {
  constructor(
    readonly hosts: readonly string[],
    readonly state: "offline" | "stopped" = "offline",
  ) {
    super(`${hosts.join(", ")}: declared "state: ${state}" in the inventory, so not contacted`);
    this.name = "OfflineError";
  }
}

/** A script on a host has failed. */
export class RemoteError extends Error {
  constructor(
    readonly host: string,
    readonly code: number,
    message: string,
  ) {
    super(`${host}: ${message}`);
    this.name = "RemoteError";
  }
}

/** "node1 (root@192.0.2.21:22): connecting: no answer within 10 s" */
export function describeFailure({ access, step, reason }: Failure): string {
  const { host, user, address, port } = access;
  // See Apple's TN3179. Without that permission, a machine looks as if it were off.
  const mayLackPermission = process.platform === "darwin" && reason.includes("EHOSTUNREACH");
  const advice = mayLackPermission
    ? '; if the machine is on, allow "Local Network" for your terminal or editor in System Settings, under Privacy & Security'
    : "";
  return `${host} (${user}@${bracketed(address)}:${port}): ${step}: ${reason}${advice}`;
}

/** For a failed login as root, which is the default of `user`. */
export const rootAdvice = (host: string, stack = "STACK") =>
  `most systems lock root, so write your own account as hosts.${host}.user, and run \`${command("init", stack)}\` to prepare it`;

/**
 * One resource reports which hosts are unreachable and fails the run. Others on these hosts would
 * only repeat the error.
 */
export const unlessReported =
  <T>(instead: T) =>
  (error: unknown): T => {
    if (error instanceof AlreadyReportedError) return instead;
    throw error;
  };
