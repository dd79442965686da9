import type { HostAccess } from "#provider/access";
import type { Answer, Script } from "#provider/kind";
import { quote, shellFile } from "#provider/shell-file";
import { DAY_SECONDS } from "../../common/units";
import type { DataContext } from "./context";

/** A step that makes no progress for this long fails. */
export const stallSeconds = 600;

/** The timeout of a step that has a watchdog. It exists only because every script needs one. */
export const unlimitedSeconds = 30 * DAY_SECONDS;

/** The exit code of a step that has stalled. */
export const stalledCode = 75;

export const hasStalled = (error: unknown): boolean =>
  error instanceof Error && error.message.includes(" has made no progress for ");

/**
 * A shell text that fails once this one stalls, even if its processes cannot be killed. Before its
 * first `pulumi up`, a host may lack Python, and then does without.
 * @param step for the error: "unpacking the backup"
 */
export function watched(step: string, text: string, seconds = stallSeconds): string {
  const watchdog = quote(shellFile(__dirname, "croft_lifecycle/watchdog.py"));
  return `exec 7<&0
(${text}
) <&7 7<&- &
! command -v python3 >/dev/null || python3 -IS -c ${watchdog} $! ${seconds} ${quote(step)} || [ $? != ${stalledCode} ] || exit ${stalledCode}
wait $!
`;
}

/** Runs a script that reads or writes volumes or backups, for as long as it makes progress. */
export function runWatched(
  { session, say }: Omit<DataContext, "site">,
  access: HostAccess,
  step: string,
  script: Script,
): Promise<Answer> {
  const options = { timeoutSeconds: unlimitedSeconds, onProgress: say };
  return session.run(access, { ...script, text: watched(step, script.text) }, options);
}
