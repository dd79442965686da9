import type { Script } from "../kind";
import { quote, shellFile } from "../shell-file";

/**
 * Functions for every script. `LC_ALL=C` makes `${#2}` count bytes, which is how facts are framed.
 * Working files are in /run, a tmpfs: this works on a full disk, and a power cut leaves nothing
 * behind. If /run itself is full, they are in /tmp. A unit brings its own folder, from which its
 * follower sends the answer.
 *
 * A shell variable cannot hold NUL bytes. `factf` replaces them with a byte that no UTF-8 text has,
 * so that they are not lost: a file to which somebody has added some is not equal to its
 * declaration.
 *
 * `contents MODE PATH` reads what `put MODE PATH` wrote: the text, then the output of
 * `rights MODE PATH`, so that a comparison of texts covers both. `rights` prints a line if the file
 * is not a regular one, or not of that mode and owned by root: "# regular file, mode 0666, owner
 * root:root". A pipe is not read, since that would block.
 */
const PRELUDE = shellFile(__dirname, "prelude.sh");

/**
 * `put MODE PATH` replaces a file with its stdin. A script that fills and checks the new file
 * itself calls `candidate PATH` before that and `replace PATH` after it.
 *
 * The candidate is in the target's folder, because only there the rename is atomic. Its name starts
 * with a dot and has its own ending, so that daemons that read entire folders skip it. The name
 * follows from the target, so that the next write replaces what a kill or a power cut left. It is
 * always recreated and never follows a link.
 *
 * `replace` first makes way with `aside PATH`: a folder in its place moves to PATH.off, since
 * somebody may need its content; an empty one is deleted. A file that is itself a mount point, as
 * /etc/hosts may be, cannot be replaced by a rename: only such a file is written in place.
 * `protected PATH` explains why even root could not write: somebody has set an attribute of the
 * file or its folder, and only they should remove it.
 */
const WRITING = shellFile(__dirname, "script-writing.sh");

/**
 * Sends the files that are named as arguments: a table of sizes from `wc`, then the bytes in the
 * same order.
 */
const SENDING = `printf '@files\\n' && wc -c -- "$@" && cat -- "$@"`;

/** Sends every file of the working folder. */
const CLOSING = `cd "$work" && set -- * && ${SENDING}\n`;

/**
 * Aborts when no script has finished for this many seconds: sends the answers so far, and kills the
 * process group, which must be this script's own. The files of the other scripts stay behind, since
 * one that grows between `wc` and `cat` would shift all after it. `wc` prints a total only for two
 * files or more.
 */
const watchdog = (seconds: number) => `give_up() {
  trap '' TERM
  cd "$work" && set -- end end
  for code in *.code; do [ ! -s "$code" ] || set -- "$@" "\${code%code}"*; done
  ${SENDING}
  kill -TERM 0
  exit 143
}
trap give_up TERM
read -r _self _ </proc/self/stat
( {
  idle=0 answered=
  while sleep 1 && [ -d "$work" ]; do
    set -- "$work"/*.code
    if [ "$*" = "$answered" ]; then idle=$((idle + 1)); else idle=0 answered=$*; fi
    if [ "$idle" -ge ${seconds} ]; then kill -TERM "$_self"; break; fi
  done
} </dev/null >/dev/null 2>&1 & )
`;

/** kubectl, ctr and podman would spend much of their short lives on collecting garbage. */
const LESS_GC = "export GOGC=400\n";

/**
 * Runs read-only scripts in parallel. Each has its own output, facts and exit code, and none can
 * end another. The file "times" has the CPU time that they took.
 * @param idleSeconds timeout for the next answer. It restarts with each one, since a slow host
 * shares its processor among all scripts. @default no timeout of its own
 */
export function renderProbes(scripts: readonly Script[], idleSeconds?: number): string {
  const texts = [...new Set(scripts.map((script) => script.text))];
  const lines = texts.map((text, i) => `text${i}=${quote(text)}\n`);
  const probes = scripts.map((script, i) => {
    const files = `>"$work/${i}.out" 2>"$work/${i}.err" </dev/null`;
    const body = `facts=$work/${i}.facts\n${renderVars(script)}eval "$text${texts.indexOf(script.text)}"`;
    return `{ ( ${body}\n) ${files}\necho $? >"$work/${i}.code"; } &\n`;
  });
  const progress = "progress() { :; }\n";
  const limit = idleSeconds === undefined ? "" : watchdog(idleSeconds);
  return [
    PRELUDE,
    LESS_GC,
    progress,
    limit,
    ...lines,
    ...probes,
    'wait\ntimes >"$work/times"\n',
    CLOSING,
  ].join("");
}

/**
 * One script that changes things: its stdin is the data, and its stderr and progress are visible
 * while it runs.
 */
export function renderRun(script: Script): string {
  const progress = `exec 8>&1\nprogress() { printf '@progress %s\\n' "$*" >&8; }\n`;
  const body = `facts=$work/0.facts\n${renderVars(script)}eval ${quote(script.text)}`;
  return [
    PRELUDE,
    WRITING,
    progress,
    `( ${body}\n) >"$work/0.out"\necho $? >"$work/0.code"\n[ -z "\${CROFT_WORK-}" ] || exit 0\n`,
    CLOSING,
  ].join("");
}

export function renderVars(script: Script): string {
  return Object.entries(script.vars ?? {})
    .map(([name, value]) => {
      if (!/^[a-z][a-z0-9_]*$/.test(name)) {
        throw new Error(`"${name}" is not a script variable name`);
      }
      if (value.includes("\0")) {
        throw new Error(`script variable ${name} contains a NUL byte`);
      }
      return `${name}=${quote(value)}\n`;
    })
    .join("");
}
