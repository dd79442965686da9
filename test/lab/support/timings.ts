import { appendFileSync } from "node:fs";
import type { Activity } from "../../run/suite/results";

/**
 * Notes how long a command has taken, for the suite's table. Its arguments are left out, since they
 * may be secrets.
 */
export function recordTiming(
  program: string,
  [first = "", second = ""]: readonly string[],
  seconds: number,
): void {
  const file = process.env["CROFT_TEST_TIMINGS"];
  const what = program === "pulumi" ? first : program === "node" ? second : program;
  if (file) appendFileSync(file, `${activityOf(program, first)}\t${seconds.toFixed(1)}\t${what}\n`);
}

function activityOf(program: string, first: string): Activity | "other" {
  if (program === "pulumi" && (first === "up" || first === "preview")) return first;
  if (first.endsWith("lab/main.js")) return "lab";
  return /croft(\.js)?$/.test(first) ? "croft" : "other";
}
