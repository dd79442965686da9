/** The shell function that unmasks a unit. `systemctl` is a stand-in that prints its arguments. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { scriptFrom } from "../support/scripts";

const SYSTEMCTL = `systemctl() {
  case $1 in
    is-enabled) echo "$state"; [ "$state" = enabled ] ;;
    *) echo "$*" ;;
  esac
}
`;

// Broken by: one command for both. The one for /etc leaves a mask in /run, with which the unit
// cannot start until the next boot.
test.each([
  ["masked", "--quiet unmask -- a.service\n"],
  ["masked-runtime", "--quiet unmask --runtime -- a.service\n"],
  ["disabled", ""],
  ["enabled", ""],
])("unmasking a unit that is %s", (state, orders) => {
  const text = scriptFrom("provider/systemd.sh", `set -eu\n${SYSTEMCTL}unmask a.service`);
  const { status, stdout } = spawnSync("sh", ["-c", text], { env: { state }, encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: orders });
});
