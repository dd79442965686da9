/**
 * How a crash-looping kubelet is reported, and what keeps it from starting. systemd's output is as
 * in version 252.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kind } from "#components/kubernetes/kinds/worker/kind";
import { awaitNode, restartKubelet } from "#components/kubernetes/live/node/repairing";
import { sha256 } from "#provider/text";
import { nodeInputs } from "./node-inputs";
import { StandInHost } from "./stand-in-host";

const uptime = Number(readFileSync("/proc/uptime", "utf8").split(".")[0]);
const startedBefore = (seconds: number) => Math.max(uptime - seconds, 0) * 1_000_000;

/** With the log of a kubelet whose checkpoint file ends in garbage. */
const hostWith = (
  state: string,
  sub: string,
  restarts: number,
  seconds: number,
  name = "node3",
) => {
  const file = "/var/lib/kubelet/allocated_pods_state";
  const log = `I1220 1 server.go:528] "Kubelet version" kubeletVersion="v1.36.2"
E1220 1 run.go:72] "command failed" err="failed to run Kubelet: could not restore state from checkpoint: invalid character '\"' after top-level value, please drain this node and delete pod resource information checkpoint file \\"${file}\\" before restarting Kubelet"
`;
  const shown = `SubState=${sub}\\nMainPID=0\\nNRestarts=${restarts}\\nExecMainStartTimestampMonotonic=${startedBefore(seconds)}\\n`;
  const systemctl = `case "$*" in
  is-active*) echo ${state} ;;
  is-enabled*) echo enabled ;;
  *SubState*) printf '${shown}' ;;
esac`;
  const journalctl = `case "$*" in *_HOSTNAME*) echo ${name} ;; *) sed s,/var/lib/kubelet,$host/kubelet, $host/log ;; esac`;
  const commands = { systemctl, journalctl, curl: "printf '{}\\n404'", sleep: "" };
  return new StandInHost(commands, {
    log,
    "own/member": sha256(nodeInputs.authority),
    "kubelet/allocated_pods_state": '{}"}',
  });
};

test.each<[string, Parameters<typeof hostWith>, string, boolean]>([
  ["that waits for its next start", ["activating", "auto-restart", 2, 5], "activating", true],
  ["that was just restarted", ["active", "running", 2, 5], "activating", true],
  ["that has stayed up since", ["active", "running", 2, 60], "active", false],
  ["that somebody has just started", ["active", "running", 0, 5], "active", false],
  [
    "of a renamed host",
    ["active", "running", 0, 60, "Cellar"],
    "active, started under the name cellar",
    false,
  ],
  ["that somebody has stopped", ["inactive", "dead", 0, 60], "inactive", false],
])("a kubelet %s", async (_, host, state, warned) => {
  const live = await kind.read(hostWith(...host), nodeInputs);
  expect(live?.inputs.kubelet).toBe(`enabled, ${state}`);
  const matches = live?.warnings?.map((warning) =>
    /^node3: the kubelet does not run: .*_state/.test(warning),
  );
  expect(matches).toEqual(warned ? [true] : []);
});

// Broken by: counting how often it exited before somebody repaired it. systemd keeps counting.
test.each<[string, Parameters<typeof hostWith>, RegExp]>([
  ["that was just started", ["active", "running", 9, 5], /^node3: timed out .* the kubelet does/],
  [
    "that has exited again",
    ["activating", "auto-restart", 9, 5],
    /^node3: the kubelet does not run/,
  ],
])("how long a run waits for a kubelet %s", async (_, host, expected) => {
  const waiting = awaitNode(hostWith(...host), nodeInputs, "a:6443", { ready: true, seconds: -1 });
  await expect(waiting).rejects.toThrow(expected);
});

test("the file that keeps the kubelet from starting is moved aside", async () => {
  const host = hostWith("activating", "auto-restart", 2, 5);
  await restartKubelet(host, nodeInputs);
  expect(host.text("kubelet/allocated_pods_state")).toBeUndefined();
  expect(host.text("kubelet/allocated_pods_state.damaged")).toBe('{}"}');
});
