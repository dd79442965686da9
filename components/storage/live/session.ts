import { quote, shellFile } from "#provider/shell-file";

/**
 * Exists from the start of a bootstrap to its end, with the cluster's fsid, on the host where Ceph
 * is bootstrapped.
 */
export const bootstrapRecord = "/var/lib/croft/ceph/bootstrapping";

const PYTHON = shellFile(__dirname, "session.py");

/** The script is an argument, which process lists show, so it contains no data. */
const inSession = (task: string) => `python3 -c ${quote(PYTHON)} ${task} ${bootstrapRecord}`;

/** Everything that the kinds read, as one JSON document (for `parseFacts`). */
export const READ = inSession("read");

/**
 * The same without the orchestrator's hosts and services and the usage of each OSD, so it never
 * waits for a manager.
 */
export const STATUS = inSession("status");

/**
 * Runs the commands on stdin (a JSON list of CephCommand) one after another, up to the first that
 * fails.
 */
export const EXECUTE = inSession("execute");
