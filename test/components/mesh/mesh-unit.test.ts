/** What overrides the units that bring up the mesh, on a folder in place of a machine. */
import { expect, test } from "vitest";
import { access } from "../../provider/support/world";
import { scriptFrom } from "../../support/scripts";
import { StandInHost } from "../kubernetes/stand-in-host";

const unit = "wg-quick@wg0.service";
const READ = scriptFrom(
  "components/mesh/live/carrier.sh",
  `find_overrides ${unit}
for file in $overrides; do echo "\${file#/etc/systemd/system/}"; done`,
);

/** A machine after somebody's command in /etc/systemd/system. */
async function machine(command: string, state = "enabled") {
  const host = new StandInHost({
    systemctl: `case $1 in is-enabled) echo ${state} ;; *) echo "$*" ;; esac`,
  });
  const text = `mkdir -p /etc/systemd/system && cd /etc/systemd/system && ${command}`;
  await host.run(access, { text });
  return host;
}

// Broken by: looking only at the instance's own drop-ins. `systemctl edit wg-quick@.service`
// changes it as well.
test.each([
  ["nothing", "ln -s /lib/systemd/system/wg-quick@.service wg-quick@other.service", ""],
  ["a drop-in", `mkdir ${unit}.d; echo >${unit}.d/a.conf`, `${unit}.d/a.conf`],
  [
    "a drop-in for all instances",
    "mkdir wg-quick@.service.d; echo >wg-quick@.service.d/a.conf",
    "wg-quick@.service.d/a.conf",
  ],
  ["a unit file", `echo >${unit}`, unit],
  ["a unit file for all instances", "echo >wg-quick@.service", "wg-quick@.service"],
  ["a link to a unit file", `echo >own; ln -s "$PWD/own" ${unit}`, unit],
  ["a link to nothing", `ln -s /nowhere ${unit}`, unit],
  ["a mask, which shows as not enabled", `ln -s /dev/null ${unit}`, ""],
])("overrides of a unit: %s", async (_title, command, expected) => {
  const host = await machine(command);
  expect((await host.probe(access, { text: READ })).stdout.trim()).toBe(expected);
  await host.run(access, {
    text: scriptFrom("components/mesh/live/carrier.sh", `restore_unit ${unit}`),
  });
  expect((await host.probe(access, { text: READ })).stdout).toBe("");
});

// Broken by: unmasking the instance only, which leaves it masked.
test("a masked template is unmasked too", async () => {
  const host = await machine("true", "masked");
  const { stdout } = await host.run(access, {
    text: scriptFrom("components/mesh/live/carrier.sh", `restore_unit ${unit}`),
  });
  expect(stdout.trim().split("\n")).toEqual([
    `--quiet unmask -- ${unit}`,
    "--quiet unmask -- wg-quick@.service",
  ]);
});
