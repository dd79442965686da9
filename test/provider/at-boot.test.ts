import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { scriptFrom } from "../support/scripts";

// Broken by: taking the output of newer systemd versions for a state, which keeps a missing unit
// from being created.
test.each([
  ["not-found", ""],
  ["", ""],
  ["disabled", "disabled"],
  ["masked", "masked"],
  // Without a link from a target, nothing starts it.
  ["enabled", "disabled"],
])("what systemctl calls %j is %j at the next boot", (said, state) => {
  const script = scriptFrom(
    "provider/systemd.sh",
    `systemctl() { echo "${said}"; }\nat_boot croft-test-none.service`,
  );
  expect(execFileSync("sh", ["-c", script], { encoding: "utf8" }).trim()).toBe(state);
});
