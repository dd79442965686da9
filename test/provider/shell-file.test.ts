import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { shellFile, shellScripts } from "../../provider/shell-file";

// Broken by: handing the shell a value that it splits, expands or runs.
test("a script begins with its constants, as they are", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-shell-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "a.sh"), `printf '%s|' "$WORDS" "$SECONDS_LEFT" $NAMES\n`);
  const constants = { WORDS: "it's $HOME  `id`", SECONDS_LEFT: 5, NAMES: ["a", "b"] };
  const said = execFileSync("sh", ["-c", shellFile(folder, "a.sh", constants)]).toString();
  expect(said).toBe("it's $HOME  `id`|5|a|b|");
  expect(shellFile(folder, "a.sh")).toMatch(/^printf/);
});

/** Scripts of this file, beside a library and a second one that includes the first. */
function scriptsOf(text: string, constants = {}) {
  const folder = mkdtempSync(join(tmpdir(), "croft-shell-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "one.sh"), 'to=you mark=.\ngreet() { echo "$WORD $to"; }\n');
  writeFileSync(join(folder, "two.sh"), '. ./one.sh\ntwice() (\n  "$@"\n  "$@"\n)\n');
  writeFileSync(join(folder, "kind.sh"), text);
  return shellScripts(folder, "kind.sh", constants);
}

// Broken by: following only the first word of a command, or only names with a dollar sign.
test("a script has what its function reaches through libraries, arguments and arithmetic", () => {
  const text =
    ". ./one.sh\n. ./two.sh\n\n# Greets.\nstep() {\n  twice greet\n  echo $((COUNT + 1))\n}\n";
  const script = scriptsOf(text, { WORD: "hello", COUNT: 2 })("step");
  expect(execFileSync("sh", ["-uc", script]).toString()).toBe("hello you\nhello you\n3\n");
});

// Broken by: sending whole files, which makes every read longer, and equal reads of two kinds
// differ.
test("a script has nothing else", () => {
  const step = 'step() {\n  # Not twice\n  greet=/etc/greet; ls --twice "$greet"\n}\n';
  expect(scriptsOf(". ./two.sh\n" + step, { WORD: "hello" })("step")).toBe(step + "step\n");
});

// Broken by: another order. Tests rely on it to keep what would change this machine from running.
test("a function that the command defines takes the place of the file's", () => {
  const script = scriptsOf(". ./two.sh\n", { WORD: "hello" })("greet() { echo hi; }; twice greet");
  expect(execFileSync("sh", ["-c", script]).toString()).toBe("hi\nhi\n");
});

test.each([
  ["set -e\nstep() { :; }\n", "put this into a function: set -e"],
  ["now=$(date)\nstep() { :; }\n", "put this into a function: now=$(date)"],
  [". ./one.sh\ngreet() { :; }\n", "greet is defined twice"],
  [". ./one.sh\nstep() { greet; }\n", "step needs the constant $WORD"],
  [". ./one.sh\n", "there is no function step"],
])("%j is refused before a host sees it", (text, fault) => {
  expect(() => scriptsOf(text)("step")).toThrow("kind.sh: " + fault);
});
