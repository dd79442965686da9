/** What would bring swap back at boot. That it is switched off is shown on hosts. */
import { expect, test } from "vitest";
import { kind } from "#components/host/kinds/swap/kind";
import { StandInHost } from "../kubernetes/stand-in-host";
import { access } from "../../provider/support/world";

// Broken by: omitting one. After each reboot, the kubelet would not start until the next run.
test("swap that comes back by a service of its own shows", async () => {
  const host = new StandInHost({
    systemctl: "case $2 in swap.target) echo masked ;; zram-config.service) echo enabled ;; esac",
  });
  const live = await kind.read(host, { access, areas: [], units: [] });
  expect(live?.inputs.units).toEqual(["zram-config.service"]);
});

test.each([
  ["generated", ["rpi-zram-writeback.timer"]],
  ["masked", []],
  ["not-found", []],
])("rpi-swap's timer shows unless it is masked or missing: %s", async (state, units) => {
  const host = new StandInHost({
    systemctl: `case $2 in swap.target) echo masked ;; rpi-zram-writeback.timer) echo ${state} ;; esac`,
  });
  const live = await kind.read(host, { access, areas: [], units: [] });
  expect(live?.inputs.units).toEqual(units);
});
