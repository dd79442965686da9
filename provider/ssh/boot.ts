import { FOLLOW } from "./unit";
import { quote } from "../shell-file";

/** A command for a host, and the first bytes for its stdin. */
export interface RemoteCommand {
  /** The command line: constant except for numbers, since process lists show it. */
  command(user: string): string;
  readonly input: Buffer;
}

/** Exit code if work cannot be reattached to, because it ended with its connection. */
export const NOTHING_TO_FOLLOW = 76;

/**
 * The newline terminates any unfinished line that a start-up file has printed, since the parser
 * expects its markers on lines of their own.
 */
const BEGIN = ["export LC_ALL=C", "echo"];

/**
 * Runs a script as a child of the connection. Stdin has one line "SCRIPT-BYTES DATA-BYTES", the
 * script, its data, and later one-word messages. "done" says that the answer has arrived. On
 * "cancel", and if the channel closes without a message (connection lost, workstation killed), the
 * process group that `timeout` created is killed: work must not continue unnoticed while the next
 * run changes the host.
 */
const ATTACHED = [
  ...BEGIN,
  'read -r s d; script=$(head -c "$s"); exec 3<&0',
  '{ head -c "$d" <&3; exec >&-; while read -r w <&3; do case $w in done) exit ;; cancel) break ;; esac; done;' +
    ' trap "" TERM; kill -TERM 0; sleep 2; kill -KILL 0; } |' +
    ' { exec 3<&-; eval "$script"; }',
].join("\n");

/**
 * Runs a script that changes the host, as a transient unit if systemd is the first process. `$1` is
 * its timeout in seconds; the first line of stdin is "ID new" or "ID again". @see sd_booted(3)
 */
const CHANGE = [
  ...BEGIN,
  "read -r id turn || exit 1",
  `if [ -d /run/systemd/system ]; then exec timeout -k 10 $(($1 + 60)) sh -c ${quote(FOLLOW)} croft "$1" "$id"; fi`,
  `[ "$turn" = new ] || exit ${NOTHING_TO_FOLLOW}`,
  `exec timeout -k 10 "$1" sh -c ${quote(ATTACHED)}`,
].join("\n");

/**
 * The command that runs a text from the beginning of stdin. The user's login shell reads it,
 * perhaps fish or tcsh. All of them take text in single quotes literally if it has no single quote,
 * backslash, exclamation mark or newline.
 */
function shell(text: string): string {
  return `sh -c 'eval "$(head -c ${Buffer.byteLength(text)})"'`;
}

/** A script that only reads. */
export function probeCommand(script: string, timeoutSeconds: number): RemoteCommand {
  return {
    command: (user) => `${elevate(user)}timeout -k 10 ${timeoutSeconds} ${shell(ATTACHED)}`,
    input: Buffer.concat([Buffer.from(ATTACHED), framed(script, Buffer.alloc(0))]),
  };
}

export interface Work {
  /** Unique among all work of all engines, and valid in a unit's name: "ENGINE-NUMBER". */
  readonly id: string;
  readonly script: string;
  readonly data: Buffer;
  readonly timeoutSeconds: number;
}

/**
 * A script that changes the host.
 * @param turn "again" after a lost connection: follows work that is running, and starts work that
 * never arrived or that a reboot has ended, since every change can be started again from any point
 */
export function changeCommand(work: Work, turn: "new" | "again"): RemoteCommand {
  const { id, script, data, timeoutSeconds } = work;
  return {
    command: (user) => `${elevate(user)}${shell(CHANGE)} croft ${timeoutSeconds}`,
    input: Buffer.concat([Buffer.from(`${CHANGE}${id} ${turn}\n`), framed(script, data)]),
  };
}

/**
 * What a `streamCommand` prints before it reads its script. Earlier output is from the login
 * shell's start-up files.
 */
export const STREAM_BEGINS = "@croft-stream@";

/**
 * A script that has the channel's streams to itself. A terminal must neither echo nor edit the
 * script's text.
 */
export function streamCommand(script: string): RemoteCommand {
  const input = Buffer.from(script);
  const steps = [
    "mode=$(stty -g 2>/dev/null) && stty raw -echo",
    `printf ${STREAM_BEGINS}`,
    `script=$(head -c ${input.length})`,
    '[ -z "$mode" ] || stty "$mode"',
    'eval "$script"',
  ];
  return { command: (user) => `${elevate(user)}sh -c '${steps.join("; ")}'`, input };
}

function elevate(user: string): string {
  return user === "root" ? "" : "sudo -n ";
}

function framed(script: string, data: Buffer): Buffer {
  const text = Buffer.from(script, "utf8");
  return Buffer.concat([Buffer.from(`${text.length} ${data.length}\n`), text, data]);
}
