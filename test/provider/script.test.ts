import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Script } from "../../provider/kind";
import { answerOf, cpuSecondsOf, parseFacts } from "../../provider/ssh/answer";
import { FrameReader } from "../../provider/ssh/frame-reader";
import { changeCommand, type RemoteCommand, probeCommand } from "../../provider/ssh/boot";
import { quote } from "../../provider/shell-file";
import { renderProbes, renderRun } from "../../provider/ssh/script";
import { has } from "../support/prerequisites";

// Not proved here: that sshd passes the command on unchanged; ssh.test.ts does that.

/** Runs a rendered script as a host does, without a network. */
function converse(script: string): Buffer {
  return speak(probeCommand(script, 20), "here\ndone\n");
}

function change(script: string, data = "", turn: "new" | "again" = "new"): RemoteCommand {
  return changeCommand({ id: "t-1", script, data: Buffer.from(data), timeoutSeconds: 20 }, turn);
}

function speak(remoteCommand: RemoteCommand, messages: string): Buffer {
  const input = Buffer.concat([remoteCommand.input, Buffer.from(messages)]);
  return execFileSync("sh", ["-c", remoteCommand.command("root")], { input });
}

function read(output: Buffer, onProgress: (text: string) => void = () => undefined) {
  const reader = new FrameReader(onProgress);
  reader.push(output);
  expect(reader.complete).toBe(true);
  return reader.files();
}

const text = fc.oneof(
  fc.string(),
  fc.string({ unit: "binary" }).map((s) => s.replaceAll("\0", "")),
  fc.constantFrom(
    "'",
    "''\\'",
    "$(id)",
    "`id`",
    "\\",
    "\n",
    "a\n\n",
    "-n",
    "é\u{1F980}",
    "@files\n",
  ),
);

test("a variable arrives as it was sent, whatever it contains", () => {
  fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 4 }), (sent) => {
      const scripts = sent.map((value): Script => ({ text: 'fact got "$v"', vars: { v: value } }));
      const files = read(converse(renderProbes(scripts)));
      expect(sent.map((_, i) => answerOf(files, i)?.facts["got"])).toEqual(sent);
    }),
    { numRuns: 40 },
  );
});

test("scripts keep their own output, facts, exit code and shell", () => {
  const scripts: Script[] = [
    { text: "x=1; cd /tmp; echo out; echo err >&2; fact a 1; exit 3" },
    { text: 'echo "${x-unset} $(pwd)"; printf "1\\n2\\n" | factf lines' },
    { text: "if" },
  ];
  const files = read(converse(renderProbes(scripts)));
  expect(answerOf(files, 0)).toEqual({
    code: 3,
    stdout: "out\n",
    stderr: "err\n",
    facts: { a: "1" },
  });
  expect(answerOf(files, 1)).toMatchObject({
    code: 0,
    stdout: "unset /\n",
    facts: { lines: "1\n2\n" },
  });
  expect(answerOf(files, 2)?.code).toBe(2);
  expect(answerOf(files, 2)?.stderr).toContain("Syntax error");
});

// Broken by: counting bytes after decoding them, which makes a longer character of a byte that is
// no UTF-8.
test("bytes that are no UTF-8 garble neither their own value nor the next one", () => {
  const text = "printf 'caf\\351\\n' | factf got; fact next é";
  const files = read(converse(renderProbes([{ text }])));
  expect(answerOf(files, 0)?.facts).toEqual({ got: "caf\uFFFD\n", next: "é" });
});

// Broken by: reading into a shell variable, which drops them, so that a changed file looks
// unchanged.
test("NUL bytes leave a trace", () => {
  const text = "printf 'a\\0b\\0' | factf got";
  const files = read(converse(renderProbes([{ text }])));
  expect(answerOf(files, 0)?.facts["got"]).toBe("a\uFFFDb\uFFFD");
});

// Broken by: writing answers to a full /run, which loses them, so that the read seems to have hung.
test.runIf(has("root"))("a host whose /run is full can be read", () => {
  const { command, input } = probeCommand(renderProbes([{ text: "fact a 1" }]), 20);
  const full = `mount -t tmpfs -o size=4k none /run && echo >/run/log && ${command("root")}`;
  const { stdout } = spawnSync("unshare", ["--mount", "sh", "-c", full], {
    input: Buffer.concat([input, Buffer.from("done\n")]),
  });
  expect(answerOf(read(stdout), 0)?.facts).toEqual({ a: "1" });
});

test("scripts with the same text send it once", () => {
  const long = `: ${"x".repeat(1000)}`;
  const scripts = ["1", "2", "3"].map((v): Script => ({ text: long, vars: { v } }));
  expect(renderProbes(scripts).split(long)).toHaveLength(2);
});

test("scripts of one read run in parallel", () => {
  const started = Date.now();
  converse(renderProbes(Array.from({ length: 5 }, (_, i) => ({ text: `sleep 0.4 # ${i}` }))));
  expect(Date.now() - started).toBeLessThan(1500);
});

/** The answers to scripts that have two seconds for each. */
function limited(...texts: readonly string[]) {
  const { command, input } = probeCommand(
    renderProbes(
      texts.map((text) => ({ text })),
      2,
    ),
    60,
  );
  const files = read(
    spawnSync("sh", ["-c", command("root")], {
      input: Buffer.concat([input, Buffer.from("done\n")]),
    }).stdout,
  );
  return texts.map((_, i) => answerOf(files, i));
}

// Broken by: waiting for a script that never ends; or sending its files, which grow meanwhile and
// garble the others'.
test("a read that hangs is stopped by the timeout, and the others keep their answers", () => {
  const [hung, other] = limited(
    "timeout 6 sh -c 'while sleep 0.001; do echo; done'; sleep 30",
    "echo out; fact b 2",
  );
  expect(hung).toBeUndefined();
  expect(other).toMatchObject({ code: 0, stdout: "out\n", facts: { b: "2" } });
  expect(limited("sleep 30")).toEqual([undefined]);
});

test("a read reports the CPU time that it has cost", () => {
  const text = "head -c 100M /dev/zero | sha256sum";
  expect(cpuSecondsOf(read(converse(renderProbes([{ text }]))))).toBeGreaterThan(0);
  expect(
    cpuSecondsOf(new Map([["times", Buffer.from("0m0.50s 0m0.25s\n1m2.00s 0m4.00s\n")]])),
  ).toBe(66.75);
});

test("the timeout restarts with each answer", () => {
  const answers = limited(...[1, 2, 3, 4, 5].map((seconds) => `sleep ${seconds}`));
  expect(answers.map((answer) => answer?.code)).toEqual([0, 0, 0, 0, 0]);
});

test("a change gets its data on stdin, and reports progress while it runs", () => {
  const progress: string[] = [];
  const script: Script = {
    text: 'progress "half way"; wc -c; fact n "$n"; exit 7',
    vars: { n: "5" },
  };
  const output = speak(change(renderRun(script), "x".repeat(300_000)), "done\n");
  const files = read(output, (line) => progress.push(line));
  expect(answerOf(files, 0)).toMatchObject({ code: 7, stdout: "300000\n", facts: { n: "5" } });
  expect(progress).toEqual(["half way"]);
});

test("no temporary file is left behind", () => {
  const files = read(converse(renderRun({ text: 'echo "$work"' })));
  const work = files.get("0.out")?.toString().trim() ?? "";
  expect(work).toMatch(/croft\.\w+$/);
  expect(() => execFileSync("ls", ["-d", work], { stdio: "ignore" })).toThrow();
});

test.runIf(has("noSystemd"))(
  "without a unit, work ends with its channel or when it is cancelled",
  () => {
    for (const messages of ["", "here\n", "here\ncancel\nhere\n"]) {
      const started = Date.now();
      expect(() => speak(change(renderRun({ text: "sleep 30" })), messages)).toThrow();
      expect(Date.now() - started).toBeLessThan(10_000);
    }
  },
);

test.runIf(has("noSystemd"))("without a unit, there is nothing to reconnect to", () => {
  const mark = join(tmpdir(), `croft-again-${process.pid}`);
  const script = renderRun({ text: 'touch "$mark"', vars: { mark } });
  const speaking = () => speak(change(script, "", "again"), "done\n");
  expect(speaking).toThrow(expect.objectContaining({ status: 76 }));
  expect(existsSync(mark)).toBe(false);
});

test("variables must have plain names and no NUL bytes", () => {
  expect(() => renderRun({ text: "", vars: { PATH: "" } })).toThrow(
    '"PATH" is not a script variable name',
  );
  expect(() => renderRun({ text: "", vars: { a: "\0" } })).toThrow("NUL");
});

test("other users work through sudo, without a password prompt", () => {
  const probe = probeCommand("", 5);
  expect(probe.command("pi")).toMatch(/^sudo -n timeout -k 10 5 sh -c '/);
  expect(probe.command("root")).toMatch(/^timeout -k 10 5 sh -c '/);
  expect(change("").command("pi")).toMatch(/^sudo -n sh -c '/);
});

// Broken by: quotes inside quotes, or a second line. login.test.ts asks the shells that this
// machine has.
test("every login shell reads the command line alike", () => {
  for (const { command } of [probeCommand("it's", 5), change("it's")])
    expect(command("root")).toMatch(/^[\w -]+'[\w -]+"\$\([\w -]+\)"'[\w ]*$/);
});

test("the answer is the same, however it is split on arrival", () => {
  const output = converse(renderRun({ text: "progress one; progress two; echo é; fact f @files" }));
  const atOnce = read(output);
  for (let at = 1; at < output.length; at++) {
    const progress: string[] = [];
    const reader = new FrameReader((line) => progress.push(line));
    reader.push(output.subarray(0, at));
    reader.push(output.subarray(at));
    expect(reader.files()).toEqual(atOnce);
    expect(progress).toEqual(["one", "two"]);
  }
});

test("a greeting before the answer is skipped, and a garbled table is an error", () => {
  const reader = new FrameReader(() => undefined);
  reader.push(Buffer.from("Welcome!\n@files\n 2 0.code\n 0 end\n 2 total\n0\n"));
  expect(reader.files()).toEqual(
    new Map([
      ["0.code", Buffer.from("0\n")],
      ["end", Buffer.alloc(0)],
    ]),
  );
  const garbled = new FrameReader(() => undefined);
  expect(() => garbled.push(Buffer.from("@files\nwc: lost\n"))).toThrow('garbled at "wc: lost"');
});

test("a script that did not finish has no answer", () => {
  expect(answerOf(new Map([["0.out", Buffer.from("x")]]), 0)).toBeUndefined();
  expect(() => parseFacts(Buffer.from("a 1\nb"))).not.toThrow();
  expect(() => parseFacts(Buffer.from("a x\n"))).toThrow("garbled at byte 0");
});

// Broken by: reading only a file's text, without checking who else may write it, or whether it is a
// link.
test.each([
  ["as it was written", ":", ""],
  ["open to others", "chmod 0666 f", "# regular file, mode 0666, owner root:root\n"],
  ["closed to others", "chmod 0600 f", "# regular file, mode 0600, owner root:root\n"],
  ["with another owner", "chown 2 f", "# regular file, mode 0644, owner bin:root\n"],
  ["behind a link", "mv f g; ln -s g f", "# symbolic link, mode 0777, owner root:root\n"],
])("a written file is read with a note about its permissions: %s", (_, tampering, note) => {
  const steps = `cd "$work"; echo text | put 0644 f; ${tampering}; contents 0644 f | factf got; rm -f f g`;
  const files = read(speak(change(renderRun({ text: steps })), "done\n"));
  expect(answerOf(files, 0)?.facts["got"]).toBe(`text\n${note}`);
});

test("a pipe in place of a written file is reported, and does not block", () => {
  const steps = `cd "$work"; mkfifo f; contents 0644 f | factf got; rm f`;
  const files = read(speak(change(renderRun({ text: steps })), "done\n"));
  expect(answerOf(files, 0)?.facts["got"]).toBe("# fifo, mode 0644, owner root:root\n");
});

test("a written file replaces a directory, whose content is kept", () => {
  const steps = `cd "$work"; mkdir -p f/kept; echo text | put 0644 f; { cat f; ls f.off; } | factf got; rm -rf f f.off`;
  const files = read(speak(change(renderRun({ text: steps })), "done\n"));
  expect(answerOf(files, 0)?.facts["got"]).toBe("text\nkept\n");
});

// Broken by: renaming without checking the outcome, which leaves the new file beside the old one.
test("a file that cannot be replaced says why, and nothing is left beside it", () => {
  // As for a file after "chattr +i", which not every file system knows.
  const immutable = "mv() { echo no >&2; return 1; }; lsattr() { echo ----i---- f; }";
  const steps = `cd "$work"; ${immutable}; echo text | put 0644 f 2>said || { ls -A; cat said; } | grep f | factf got; rm said`;
  const files = read(speak(change(renderRun({ text: steps })), "done\n"));
  expect(answerOf(files, 0)?.facts["got"]).toBe(
    "a file attribute (lsattr) prevents changes to f; remove it with chattr -ia f\n",
  );
});

test("a file in a folder that cannot be written to says why", () => {
  const immutable = "rm() { return 1; }; lsattr() { echo ----i---- $3; }";
  const steps = `cd "$work"; (${immutable}; echo text | put 0644 etc/f) 2>said; rm -r etc; factf got <said`;
  const files = read(speak(change(renderRun({ text: steps })), "done\n"));
  expect(answerOf(files, 0)?.facts["got"]).toContain("prevents changes to etc;");
});

test("a quoted word stays one word", () => {
  expect(quote("it's")).toBe(`'it'\\''s'`);
});
