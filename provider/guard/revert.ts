import { shellFile } from "../shell-file";
import { GONE_SECONDS } from "../ssh/unit";

/**
 * Seconds that a change may take once its connection is lost, and that a new connection may take
 * after it. A host is back after both together. While the connection is still open, a slow machine
 * may take longer: nobody is locked out then.
 */
export const CHANGE_SECONDS = 45;
export const PROOF_SECONDS = 30;
/** In its place if an SSH agent signs, which may ask its user about the new connection. */
export const AGENT_PROOF_SECONDS = 75;
/** Seconds that a confirmation may take. */
export const CONFIRM_SECONDS = 20;

/**
 * Where a host keeps a guard: `armed` exists from before the change until it is confirmed or rolled
 * back.
 */
export const STORE = "/var/lib/croft/guard";

/**
 * Functions shared by the guard and the rollback script, and stored on the host with them.
 *
 * If a guard is still armed at boot, the change was never confirmed, perhaps because it took the
 * host down. A unit then restores the old state before anything reads it. `enable_boot` and
 * `disable_boot` create and remove it together with the guard, so no host keeps it.
 *
 * `network_state` prints one entry per line: "link NAME MTU", "address NAME ADDRESS" and "route
 * FAMILY REST". Only interfaces that are up have a "link" line, and only those are restored. What
 * changes by itself is removed, and so are trailing blanks, because a route without an identical
 * line in the old state is deleted.
 */
const SHARED = shellFile(__dirname, "shared.sh");

/**
 * Restores the old state; stored on the host as a file. `$1` says when: "wait" for the deadline of
 * guard `$2`, or at "boot", before what reads the files has started. The process that renames
 * `undecided` first decides, so that it happens only once; a new file would need space on a disk
 * that may be full.
 */
export const REVERT = `${SHARED}${shellFile(__dirname, "revert.sh", { STORE, GONE_SECONDS })}`;
