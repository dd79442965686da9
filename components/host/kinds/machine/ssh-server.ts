import type { Answer } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";

const script = shellScripts(__dirname, "kind.sh");
export const START_AT_BOOT = script("start_at_boot");

/** Whether the host can be reached by SSH after its next boot. */
export interface SshServer {
  /** "starts", or why it will not: "ssh.service is disabled". */
  readonly atBoot: string;
  /** Arguments for `START_AT_BOOT`; "" where there is nothing to repair. */
  readonly unit: string;
  readonly target: string;
  /** What the server reports about its configuration or keys, one line; "" if it would start. */
  readonly complaint: string;
}

/** From the facts of `read_ssh_server`. A server without facts counts as one that starts. */
export function sshServer(facts: Answer["facts"]): SshServer {
  const { ssh_unit: unit = "", ssh_state: state = "", ssh_target: target = "" } = facts;
  const lines = rows(facts["ssh_complaint"]).map((row) => row.trim());
  // Warnings about deprecated options do not stop it, and "terminating" gives no reason.
  const complaint = lines.find((row) => !/deprecated|terminating/i.test(row)) ?? lines[0] ?? "";
  const lost = state === "disabled" || state.startsWith("masked");
  const reasons = [
    ...(lost ? [`${unit} is ${state}`] : []),
    ...(target === "" ? [] : [`the next boot stops at ${target}`]),
    ...(complaint === "" ? [] : [`sshd would fail: ${complaint}`]),
  ];
  return { atBoot: reasons.join("; ") || "starts", unit: lost ? unit : "", target, complaint };
}
