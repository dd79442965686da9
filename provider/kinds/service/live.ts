import type { Answer } from "../../kind";
import { UnreachableError } from "../../ssh/errors";
import { rows } from "../../text";
import { parseRecord, type ServiceRecord, startedWith } from "./record";
import type { ServiceInputs } from "./resource";

/**
 * The service as its host has it; undefined when there is no such unit.
 * @throws UnreachableError if systemd does not answer, since every service would then seem to be
 * stopped
 */
export function liveService(answer: Answer, declared: ServiceInputs): ServiceInputs | undefined {
  const { facts } = answer;
  const shown = showProperties(answer.stdout);
  const reason = rows(answer.stderr).find((row) => row.includes("timed out"));
  if (shown["LoadState"] === undefined && reason !== undefined)
    throw new UnreachableError([{ access: declared.access, step: "asking systemd", reason }]);
  const text = facts["text"];
  const enablement = facts["enablement"] ?? "";
  if (shown["LoadState"] === "not-found" && enablement === "" && text === undefined) {
    return undefined;
  }
  const unitText = text ?? "";
  const dropIns = Object.fromEntries(
    Object.entries(facts).flatMap(([name, body]) =>
      name.startsWith("drop_in:") ? [[name.slice("drop_in:".length), body] as const] : [],
    ),
  );
  // No process of a frozen unit runs.
  const frozen = /^fr(eez|oz)/.test(shown["FreezerState"] ?? "");
  const active =
    isActive(shown["ActiveState"] ?? "", shown["SubState"] ?? "") &&
    facts["stopped"] === undefined &&
    !frozen;
  // A service that does not run has read nothing, and `active` already shows it.
  const record = parseRecord(facts["record"]);
  const misled = active ? misledBy(declared, record, facts, startOf(shown, facts["clock"])) : {};
  const started = declared.active
    ? startedWith(record, { unitText, dropIns }, misled)
    : { restartOn: declared.restartOn, reloadOn: declared.reloadOn };
  return {
    ...declared,
    unitText,
    dropIns,
    enablement: enablementOf(enablement, declared),
    active,
    ...started,
  };
}

/**
 * When the main process started, in seconds since the epoch by the host's current clock, which the
 * times of recently changed files follow too; undefined if it never did.
 *
 * @param clock "NOW UPTIME", as date(1) and /proc/uptime have them
 */
function startOf(shown: Record<string, string>, clock: string | undefined): number | undefined {
  const [now, uptime] = (clock ?? "").split(" ").map(Number);
  const microseconds = Number(shown["ExecMainStartTimestampMonotonic"] ?? 0);
  if (now === undefined || uptime === undefined || !(microseconds > 0)) return undefined;
  return now - uptime + microseconds / 1e6;
}

/**
 * Files and binaries that already differed from the record when the process started. It has not
 * read a file that changed later: that is shown by the file's own resource alone.
 */
function misledBy(
  declared: ServiceInputs,
  record: ServiceRecord | undefined,
  facts: Answer["facts"],
  start: number | undefined,
): Record<string, string> {
  if (record === undefined || start === undefined) return {};
  const paths = { ...declared.files, ...declared.programs };
  return Object.fromEntries(
    rows(facts["sources"])
      .map((row) => row.split(/ +/))
      // If the folder is gone as well, the time is unknown.
      .filter(([, time]) => Number(time) > 0 && Number(time) <= start)
      .filter(([key = "", , hash]) => hash !== record.restart[key])
      .map(([key = ""]) => [key, `started with another ${paths[key]}`]),
  );
}

/** "Key=value" lines of `systemctl show`. */
function showProperties(text: string): Record<string, string> {
  return Object.fromEntries(
    text
      .split("\n")
      .filter((line) => line.includes("="))
      .map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]),
  );
}

/**
 * A unit that is starting counts as active: there is nothing to do but wait. One that waits for an
 * automatic restart after a failure does not.
 */
function isActive(state: string, sub: string): boolean {
  return (
    ["active", "reloading", "refreshing"].includes(state) ||
    (state === "activating" && sub !== "auto-restart")
  );
}

/**
 * Units without an [Install] section can be neither enabled nor disabled, so they count as
 * declared.
 */
function enablementOf(state: string, { enablement }: ServiceInputs): ServiceInputs["enablement"] {
  if (state.startsWith("masked")) {
    return "masked";
  }
  if (["static", "indirect", "generated", "transient"].includes(state)) {
    return enablement === "masked" ? "disabled" : enablement;
  }
  return state === "enabled" || state === "alias" ? "enabled" : "disabled";
}
