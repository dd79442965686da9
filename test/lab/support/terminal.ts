import { spawn } from "node:child_process";
import { once } from "node:events";
import { stripVTControlCharacters } from "node:util";
import { expect } from "vitest";

const endsWithQuestion = (said: string) =>
  /(\[yes, no[^\]]*|\[none)\] $/.test(stripVTControlCharacters(said.slice(-200)));

/**
 * Runs a shell text in a terminal, and expects it to succeed.
 * @param answers each is typed when its question appears, in this order
 * @returns all that the terminal has shown
 */
export async function inTerminal(
  text: string,
  environment: NodeJS.ProcessEnv,
  answers: readonly (readonly [question: string, answer: string])[],
): Promise<string> {
  const child = spawn("script", ["-qec", text, "/dev/null"], {
    // Programs do not ask this kind of terminal for its colours, and so wait for no answer.
    env: { ...environment, SHELL: "/bin/bash", TERM: "screen" },
  });
  const open = [...answers];
  let [said, answeredUpTo] = ["", 0];
  child.stdout.on("data", (chunk: Buffer) => {
    said += String(chunk);
    if (open[0] === undefined || !said.includes(open[0][0], answeredUpTo)) return;
    answeredUpTo = said.length;
    child.stdin.write(`${open.shift()![1]}\r`);
  });
  // An unexpected question would wait until the test's timeout.
  let saidBefore = "";
  const watchdog = setInterval(() => {
    if (said === saidBefore && endsWithQuestion(said)) child.kill();
    saidBefore = said;
  }, 15_000);
  const [code] = (await once(child, "close")) as [number | null];
  clearInterval(watchdog);
  expect(code, said.slice(-6000)).toBe(0);
  expect(open, `questions that were not asked after\n${said.slice(-2000)}`).toEqual([]);
  return said;
}
