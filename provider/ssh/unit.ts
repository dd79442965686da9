import { shellFile } from "../shell-file";

/**
 * Work as a transient unit: it survives a lost connection, and the host itself records how it
 * ended. Its files are in /run/croft/ID, readable only by root and gone after a reboot: script and
 * data until the end, `log` with its progress, `err`, the answer's files, `why` it ended, `ended`.
 *
 * No work may continue unnoticed by a run, so it needs a follower. `seen` is the follower's last
 * heartbeat (seconds of uptime, since the clock of a new host may jump); `left` says that its
 * connection has ended. Work without a heartbeat for SILENT_SECONDS stops itself. The next engine
 * does not wait for that: before its first change, it stops the work if `left` exists, or after a
 * silence longer than several heartbeat intervals.
 */
export const SILENT_SECONDS = 120;
export const GONE_SECONDS = 20;
/** Interval of a running engine's heartbeats. */
export const HEARTBEAT_MILLISECONDS = 5_000;
/** How long the record of ended work is kept if its engine never comes back. */
const RECORD_SECONDS = 600;

/** First process of the unit; `$1` is the folder, `$2` the unit. */
const MAIN = shellFile(__dirname, "unit-main.sh", { SILENT_SECONDS });

/**
 * Run by systemd when the unit has ended, for whatever reason; `SERVICE_RESULT` is systemd's name
 * for it.
 */
const POST = shellFile(__dirname, "unit-post.sh");

/**
 * Starts work unless it already exists, follows it to its end and sends its results. `$1` is its
 * timeout, `$2` its ID. Stdin has script and data as usual, then messages: "here" every few
 * seconds, "cancel", "done".
 */
export const FOLLOW = shellFile(__dirname, "unit-follow.sh", {
  RECORD_SECONDS,
  GONE_SECONDS,
  MAIN,
  POST,
});
