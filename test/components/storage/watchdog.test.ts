import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { renderWatchdog } from "#components/storage/live/watchdog";

// Broken by: a `wait` that includes the watcher of the fence.
test("the watchdog goes on checking after it has restarted containers", () => {
  const { script } = renderWatchdog("node1", "home", __dirname);
  const start = script.trimEnd().lastIndexOf("\n");
  // Each of two checks finds a new mount. The watcher of the fence lives as long as the script.
  const host = `
round=0
sleep() { round=$((round + 1)); [ "$round" -le 2 ]; }
mount_device() { echo "0:$round"; }
lost_containers() { echo "container-$round"; }
fence_stage() { echo none; }
cri() { echo "$*" >&2; }
watch_fence() { exec >/dev/null 2>&1; while kill -0 $$; do command sleep 1; done; }`;
  const { status, stderr } = spawnSync("sh", {
    input: script.slice(0, start) + host + script.slice(start),
    encoding: "utf8",
    timeout: 10_000,
  });
  expect(stderr).toBe("stop --timeout 10 container-1\nstop --timeout 10 container-2\n");
  expect(status).toBe(0);
});
