import { setTimeout as sleep } from "node:timers/promises";
import type { HostAccess } from "../access";
import type { Answer, Script } from "../kind";
import { answerOf } from "../ssh/answer";
import { probeCommand } from "../ssh/boot";
import { RemoteError, UnreachableError, unusable } from "../ssh/errors";
import { usesAgent } from "../ssh/login";
import type { Pool } from "../ssh/pool";
import { renderProbes } from "../ssh/script";
import type { Guard } from "./guard";
import { AGENT_PROOF_SECONDS, CHANGE_SECONDS, CONFIRM_SECONDS, PROOF_SECONDS } from "./revert";
import { CONFIRM, GUARDED, REVERTED, REVERTING } from "./shell";

/** How long to wait for a host that has to restore its old state first, including a reboot. */
const RETURN_MILLISECONDS = 120_000;

/**
 * Makes a change that may lock us out, and proves with a new connection that it did not. Otherwise
 * the host restores the old state by itself and the change fails.
 * @param run runs a script like any other change
 * @throws RemoteError saying whether the old state is back
 */
export async function guarded(
  pool: Pool,
  access: HostAccess,
  script: Script,
  guard: Guard,
  run: (script: Script) => Promise<Answer>,
): Promise<Answer> {
  const id = pool.nextWork();
  await pool.connect(access, true);
  const proof = usesAgent(await pool.keyring.credentialsFor(access))
    ? AGENT_PROOF_SECONDS
    : PROOF_SECONDS;
  const vars = {
    ...script.vars,
    guard_id: id,
    guard_proof: String(proof),
    guard_paths: guard.paths.join("\n"),
    guard_units: guard.units.join(" "),
    guard_network: guard.network ? "yes" : "no",
    guard_change: script.text,
  };
  const answer = await run({ text: GUARDED, vars });
  const began = Date.now();
  let refusal = "";
  while (Date.now() - began < RETURN_MILLISECONDS) {
    try {
      const { code, stderr } = await confirm(pool, access, id);
      if (code === 0) return answer;
      if (code === REVERTED)
        throw cutOff(access, proof, refusal, "the host has restored the old state");
      refusal ||= code === REVERTING ? "it came too late" : `exit code ${code}: ${stderr.trim()}`;
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      refusal ||= error.failures.map(({ step, reason }) => `${step}: ${reason}`).join("; ");
    }
    await sleep(1_000);
  }
  const outcome =
    `it restores the old state ${CHANGE_SECONDS + proof} s after the change began, ` +
    "but has not answered since";
  throw cutOff(access, proof, refusal, outcome);
}

function cutOff(access: HostAccess, proof: number, refusal: string, outcome: string): RemoteError {
  const why = refusal === "" ? "the connection was lost" : refusal;
  const message = `no new connection succeeded within ${proof} s of this change (${why}): ${outcome}`;
  return new RemoteError(access.host, -1, message);
}

async function confirm(pool: Pool, access: HostAccess, id: string): Promise<Answer> {
  const script = renderProbes([{ text: CONFIRM, vars: { guard_id: id } }]);
  const { files, stderr, ended } = await pool.afresh(access, probeCommand(script, CONFIRM_SECONDS));
  const answer = files && answerOf(files, 0);
  if (answer !== undefined) return answer;
  throw unusable(access, stderr.trim(), ended);
}
