import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { scriptFrom } from "../support/scripts";

const tries = (seconds: number, command: string) => {
  const script = scriptFrom(
    "provider/waiting.sh",
    `check() { echo tried; ${command}; }\nawait ${seconds} "it" check 2>&1 || echo gave up`,
  );
  return execFileSync("sh", ["-c", script], { encoding: "utf8" }).trim().split("\n");
};

test("a command that succeeds runs once", () => expect(tries(5, "true")).toEqual(["tried"]));

// Broken by: counting tries instead of seconds, which gives a slow command many times its limit.
test("a slow command uses up its timeout", () => {
  const lines = tries(3, "sleep 2; false");
  expect(lines.slice(-2)).toEqual(["timed out waiting for it", "gave up"]);
  expect(lines.filter((line) => line === "tried").length).toBeLessThan(3);
});
