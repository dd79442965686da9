import { setTimeout as sleep } from "node:timers/promises";
import type { Host } from "#inventory/site";
import { accessOf } from "#provider/access";
import { answerOf } from "#provider/ssh/answer";
import { probeCommand } from "#provider/ssh/boot";
import { isSilent, OfflineError, UnreachableError, unusable } from "#provider/ssh/errors";
import { Pool } from "#provider/ssh/pool";
import { renderProbes } from "#provider/ssh/script";
import {
  type HostAnswers,
  TIMEOUT_SECONDS,
  type Questions,
  type Survey,
  type UnreachableHost,
} from "../../common/health-topic";

/** A host sends what it has once no question has finished for this much longer than the timeout. */
const IDLE_MARGIN_SECONDS = 2;
/**
 * Likewise, for a host that accepts the login and then runs nothing, as with a dead system disk.
 */
const LIMIT_MARGIN_SECONDS = 10;

/**
 * Asks all hosts that are declared present, in parallel, in one round trip each. The provider's
 * probes would wait for minutes.
 * @param seconds the timeout, which each script gets as `$seconds`
 * @throws CredentialsError
 */
export async function askHosts(
  hosts: readonly Host[],
  questionsOf: (host: Host) => Questions,
  env: NodeJS.ProcessEnv,
  seconds = TIMEOUT_SECONDS,
): Promise<Pick<Survey, "answered" | "unreachable">> {
  const pool = new Pool(env, seconds * 1000);
  try {
    const all = await Promise.all(
      hosts
        .filter(({ state }) => state === "present")
        .map((host) =>
          ask(pool, host, questionsOf(host), seconds).catch((error) => failed(host, error)),
        ),
    );
    return {
      answered: all.filter((result) => "answers" in result),
      unreachable: all.filter((result) => "reason" in result),
    };
  } finally {
    await pool.close();
  }
}

async function ask(
  pool: Pool,
  host: Host,
  questions: Questions,
  seconds: number,
): Promise<HostAnswers> {
  const access = accessOf(host);
  const scripts = Object.values(questions).map((script) => ({
    ...script,
    vars: { ...script.vars, seconds: String(seconds) },
  }));
  const limit = seconds + LIMIT_MARGIN_SECONDS;
  const remoteCommand = probeCommand(
    renderProbes(scripts, seconds + IDLE_MARGIN_SECONDS),
    limit - 2,
  );
  await pool.connect(access, false);
  const before = Date.now() / 1000;
  const reply = await Promise.race([
    pool.exchange(access, { remoteCommand, scripts: scripts.length, waitForHost: false }),
    sleep(limit * 1000, undefined, { ref: false }),
  ]);
  if (reply === undefined) throw unusable(access, `no answer within ${limit} s`);
  const { files, stderr, ended } = reply;
  if (files === undefined) throw unusable(access, stderr.trim().slice(-500), ended);
  const answers = Object.keys(questions).map((name, at) => [name, answerOf(files, at)] as const);
  return { host, answers: Object.fromEntries(answers), between: [before, Date.now() / 1000] };
}

function failed(host: Host, error: unknown): UnreachableHost {
  if (error instanceof OfflineError)
    return { host, reason: `its jump host ${error.hosts[0]} is ${error.state}`, silent: false };
  if (!(error instanceof UnreachableError)) throw error;
  const failure = error.failures[0]!;
  return { host, reason: `${failure.step}: ${failure.reason}`, silent: isSilent(failure) };
}
